package io.quorate.acceptance.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.Worker;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.StockClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.data.Stat;

/// A simple hand-written lock: the creator of an ephemeral znode holds it, and the others watch the znode. A single
/// lost watch event would block it.
final class EphemeralLock extends LockUsers {
    private static final int CLIENTS = 2;
    private static final String LOCK = "/own-lock";
    private static final int TIMEOUT_SECONDS = 60;

    private final List<StockClient> clients = new ArrayList<>();
    private final List<Long> sessions = new ArrayList<>();

    EphemeralLock(Ensemble ensemble) {
        for (int i = 0; i < CLIENTS; i++) {
            StockClient client = StockClient.connect(ensemble.connectString(), Traffic.SESSION_MILLIS);
            clients.add(client);
            sessions.add(client.zk().getSessionId());
            compete(() -> turn(client));
        }
    }

    private void turn(StockClient client) throws Exception {
        while (!acquire(client)) {
            awaitRelease(client);
        }
        whileHolding(() -> {});
        release(client);
    }

    /// Returns whether this client now holds the lock. A create with a lost reply may have succeeded.
    private static boolean acquire(StockClient client) throws Exception {
        while (true) {
            try {
                client.create(LOCK, CreateMode.EPHEMERAL);
                return true;
            } catch (KeeperException.NodeExistsException e) {
                return isMine(client);
            } catch (KeeperException.ConnectionLossException e) {
                client.awaitConnected();
                if (isMine(client)) {
                    return true;
                }
            }
        }
    }

    /// Reads after a sync, when requests from lost connections have either been applied or never will be.
    private static boolean isMine(StockClient client) throws Exception {
        var mine = new boolean[1];
        Worker.retry(client, () -> {
            client.zk().sync(LOCK);
            Stat stat = client.zk().exists(LOCK, false);
            mine[0] = stat != null && stat.getEphemeralOwner() == client.zk().getSessionId();
        });
        return mine[0];
    }

    private static void awaitRelease(StockClient client) throws Exception {
        var released = new CountDownLatch(1);
        Worker.retry(client, () -> {
            Stat stat = client.zk().exists(LOCK, event -> {
                // After a reconnect, another client may already hold the lock. That is an event, too.
                if (event.getType() != EventType.None) {
                    released.countDown();
                }
            });
            if (stat == null) {
                released.countDown();
            }
        });
        assertThat(released.await(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .as("the watch for the end of %s fires", LOCK)
                .isTrue();
    }

    /// After a lost reply, checks the owner so as not to delete another client's lock.
    private static void release(StockClient client) throws Exception {
        while (true) {
            try {
                client.zk().delete(LOCK, -1);
                return;
            } catch (KeeperException.ConnectionLossException e) {
                client.awaitConnected();
                if (!isMine(client)) {
                    return;
                }
            }
        }
    }

    @Override
    public String name() {
        return "Java client: a lock";
    }

    @Override
    public void throwIfFailed() {
        super.throwIfFailed();
        for (StockClient client : clients) {
            assertThat(client.events().states()).doesNotContain(KeeperState.Expired);
        }
    }

    @Override
    public void verify(TreeImage image) {
        throwIfFailed();
        assertThat(clients).extracting(client -> client.zk().getSessionId()).isEqualTo(sessions);
        assertThat(image.znodes()).doesNotContainKey(LOCK);
    }

    @Override
    public void close() {
        super.close();
        clients.forEach(StockClient::close);
    }
}
