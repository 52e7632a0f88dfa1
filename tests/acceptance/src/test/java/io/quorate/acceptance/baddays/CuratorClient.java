package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.harness.Eventually;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/// A {@link Client} that uses Curator and its `InterProcessMutex`.
final class CuratorClient implements AutoCloseable {
    private static final int RETRY_MILLIS = 100;

    private final Client client;
    private final Journal journal;
    private final CuratorFramework curator;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    /// @param hosts tried in this order
    CuratorClient(Client client, String hosts, Journal journal) {
        this.client = client;
        this.journal = journal;
        curator = CuratorFrameworkFactory.builder()
                .connectString(hosts)
                .zookeeperFactory((_, timeout, watcher, readOnly) ->
                        new ZooKeeper(hosts, timeout, watcher, readOnly, inOrder(hosts)))
                .ensembleTracker(false)
                .sessionTimeoutMs(client.sessionMillis())
                .connectionTimeoutMs(client.sessionMillis())
                .retryPolicy(new RetryForever(RETRY_MILLIS))
                .build();
        curator.getConnectionStateListenable().addListener((_, state) -> journal.add(client.name(), kind(state), ""));
    }

    /// The stock provider, with a seed for which its shuffle changes nothing.
    private static HostProvider inOrder(String hosts) {
        List<InetSocketAddress> addresses = new ConnectStringParser(hosts).getServerAddresses();
        for (long seed = 0; ; seed++) {
            var shuffled = new ArrayList<>(addresses);
            Collections.shuffle(shuffled, new Random(seed));
            if (shuffled.equals(addresses)) {
                return new StaticHostProvider(addresses, seed);
            }
        }
    }

    private static Kind kind(ConnectionState state) {
        return switch (state) {
            case CONNECTED, RECONNECTED -> Kind.CONNECTED;
            case SUSPENDED, READ_ONLY -> Kind.SUSPENDED;
            case LOST -> Kind.LOST;
        };
    }

    /// Returns when the client is connected and holds its locks.
    void start() throws Exception {
        curator.start();
        assertThat(curator.blockUntilConnected((int) Eventually.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("%s connects", client.name())
                .isTrue();
        for (String lock : client.holds()) {
            new InterProcessMutex(curator, lock).acquire();
            journal.add(client.name(), Kind.ACQUIRED, lock);
        }
        for (String lock : client.awaits()) {
            threads.add(Thread.ofPlatform().daemon().start(() -> await(lock)));
        }
        if (client.writes()) {
            String path = curator.create().orSetData().forPath("/" + client.name());
            threads.add(Thread.ofPlatform().daemon().start(() -> keepWriting(path)));
        }
    }

    private void await(String lock) {
        while (!closed) {
            try {
                new InterProcessMutex(curator, lock).acquire();
                journal.add(client.name(), Kind.ACQUIRED, lock);
                return;
            } catch (Exception e) {
                journal.add(client.name(), Kind.NOTE, "queues again for " + lock + " after " + e);
            }
        }
    }

    private void keepWriting(String path) {
        try {
            while (!closed) {
                journal.add(client.name(), Kind.WRITING, "");
                while (!closed && !write(path)) {
                    Thread.sleep(RETRY_MILLIS);
                }
                journal.add(client.name(), Kind.WRITTEN, "");
                Thread.sleep(Client.WRITE_PAUSE_MILLIS);
            }
        } catch (Exception e) {
            // Unless the client is closed, the write stays open and counts as the longest wait.
            journal.add(client.name(), Kind.NOTE, "stops writing after " + e);
        }
    }

    /// Bypasses Curator's retries, which would hide a failure.
    private boolean write(String path) throws Exception {
        if (!curator.getZookeeperClient().isConnected()) {
            return false;
        }
        try {
            var _ = curator.getZookeeperClient().getZooKeeper().setData(path, new byte[1], -1);
            return true;
        } catch (KeeperException e) {
            journal.add(client.name(), Kind.FAILED, e.code().name());
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
        curator.close();
    }
}
