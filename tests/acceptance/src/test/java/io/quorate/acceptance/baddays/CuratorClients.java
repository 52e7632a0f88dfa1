package io.quorate.acceptance.baddays;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.load.CuratorContender;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;

/// The {@link Client}s that use Curator and its `InterProcessMutex`.
final class CuratorClients implements AutoCloseable {
    static final Duration BURST = Duration.ofMillis(500);

    private static final Duration BURST_PAUSE = Duration.ofMillis(5);
    private static final int RETRY_MILLIS = 100;

    private final Journal journal;
    private final Map<String, CuratorContender> curators = new HashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closed;

    CuratorClients(Journal journal) {
        this.journal = journal;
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
    ///
    /// @param hosts tried in this order
    void start(Client client, String hosts) throws Exception {
        connect(client, hosts);
        if (client.writes()) {
            String _ = curator(client.name()).create().orSetData().forPath("/" + client.name());
            startWriting(client.name());
        }
    }

    /// Like {@link #start}, but the client does not write.
    void connect(Client client, String hosts) throws Exception {
        String name = client.name();
        var curator = new CuratorContender(
                hosts,
                Duration.ofMillis(client.sessionMillis()),
                (_, timeout, watcher, readOnly) -> new ZooKeeper(hosts, timeout, watcher, readOnly, inOrder(hosts)),
                state -> journal.add(name, kind(state), ""));
        curators.put(name, curator);
        curator.awaitConnected();
        for (String lock : client.holds()) {
            curator.acquireAndKeep(lock);
            journal.add(name, Kind.ACQUIRED, lock);
        }
        for (String lock : client.awaits()) {
            threads.add(Thread.ofPlatform().daemon().start(() -> await(name, curator, lock)));
        }
    }

    /// Creates the znode to which the client writes, and an ephemeral one.
    void createZnodes(String name) throws Exception {
        String _ = curator(name).create().orSetData().forPath("/" + name);
        String _ =
                curator(name).create().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath("/" + name + "/alive-");
    }

    void startWriting(String name) {
        CuratorFramework curator = curator(name);
        threads.add(Thread.ofPlatform().daemon().start(() -> keepWriting(name, curator)));
    }

    /// Sends writes for the time of {@link #BURST} without waiting for replies, so that some are in flight at a fault.
    void startBurst(String name) throws Exception {
        ZooKeeper session = curator(name).getZookeeperClient().getZooKeeper();
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            for (long i = 0; i < BURST.dividedBy(BURST_PAUSE); i++) {
                session.setData("/" + name, new byte[1], -1, (_, _, _, _) -> {}, null);
                LockSupport.parkNanos(BURST_PAUSE.toNanos());
            }
        }));
    }

    private CuratorFramework curator(String name) {
        return Objects.requireNonNull(curators.get(name), name).client();
    }

    private void await(String name, CuratorContender curator, String lock) {
        while (!closed) {
            try {
                curator.acquireAndKeep(lock);
                journal.add(name, Kind.ACQUIRED, lock);
                return;
            } catch (Exception e) {
                journal.add(name, Kind.NOTE, "queues again for " + lock + " after " + e);
            }
        }
    }

    private void keepWriting(String name, CuratorFramework curator) {
        try {
            while (!closed) {
                journal.add(name, Kind.WRITING, "");
                while (!closed && !write(name, curator)) {
                    Thread.sleep(RETRY_MILLIS);
                }
                journal.add(name, Kind.WRITTEN, "");
                Thread.sleep(Client.WRITE_PAUSE_MILLIS);
            }
        } catch (Exception e) {
            // Unless the client is closed, the write stays open and counts as the longest wait.
            journal.add(name, Kind.NOTE, "stops writing after " + e);
        }
    }

    /// Bypasses Curator's retries, which would hide a failure.
    private boolean write(String name, CuratorFramework curator) throws Exception {
        if (!curator.getZookeeperClient().isConnected()) {
            return false;
        }
        try {
            var _ = curator.getZookeeperClient().getZooKeeper().setData("/" + name, new byte[1], -1);
            return true;
        } catch (KeeperException e) {
            journal.add(name, Kind.FAILED, e.code().name());
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        threads.forEach(Thread::interrupt);
        // A client without a server takes a second or two to close.
        try (var closers = Executors.newCachedThreadPool()) {
            curators.values().forEach(curator -> closers.execute(curator::close));
        }
    }
}
