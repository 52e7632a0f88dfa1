package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.harness.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;

/// Clients that compete for Curator's mutex. The holder writes its session id to a znode.
final class CuratorLock extends LockUsers {
    private static final int CLIENTS = 3;
    private static final String LOCK = "/curators-lock";
    private static final String TURNS = "/curators-turns";

    private final List<CuratorFramework> clients = new ArrayList<>();
    private final List<Long> sessions = new ArrayList<>();
    private final AtomicBoolean lost = new AtomicBoolean();

    CuratorLock(Ensemble ensemble) throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            CuratorFramework client = CuratorFrameworkFactory.newClient(
                    ensemble.connectString(), Traffic.SESSION_MILLIS, Traffic.SESSION_MILLIS, new RetryForever(50));
            clients.add(client);
            client.start();
            assertThat(client.blockUntilConnected(30, TimeUnit.SECONDS)).isTrue();
            client.getConnectionStateListenable().addListener((_, state) -> {
                if (state == ConnectionState.LOST) {
                    lost.set(true);
                }
            });
            sessions.add(session(client));
        }
        String _ = clients.getFirst().create().forPath(TURNS, new byte[0]);
        for (CuratorFramework client : clients) {
            var mutex = new InterProcessMutex(client, LOCK);
            compete(() -> turn(client, mutex));
        }
    }

    private void turn(CuratorFramework client, InterProcessMutex mutex) throws Exception {
        mutex.acquire();
        try {
            whileHolding(() -> {
                var _ = client.setData()
                        .forPath(
                                TURNS,
                                Long.toString(session(client)).getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            });
        } finally {
            mutex.release();
        }
    }

    private static long session(CuratorFramework client) throws Exception {
        return client.getZookeeperClient().getZooKeeper().getSessionId();
    }

    @Override
    public String name() {
        return "Curator: a lock";
    }

    @Override
    public void throwIfFailed() {
        super.throwIfFailed();
        assertThat(lost).as("a session of Curator's is lost").isFalse();
    }

    @Override
    public void verify(TreeImage image) throws Exception {
        throwIfFailed();
        for (int i = 0; i < clients.size(); i++) {
            assertThat(session(clients.get(i))).isEqualTo(sessions.get(i));
        }
        assertThat(image.below(LOCK)).isEmpty();
        // Each turn is one write, or several if a reply was lost.
        assertThat(image.at(TURNS).stat().getVersion()).isGreaterThanOrEqualTo(done());
    }

    @Override
    public void close() {
        super.close();
        clients.forEach(CuratorFramework::close);
    }
}
