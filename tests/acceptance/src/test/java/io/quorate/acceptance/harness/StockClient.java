package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;

/// A session of ZooKeeper's own Java client.
public final class StockClient implements AutoCloseable {
    public static final int SESSION_TIMEOUT_MILLIS = 30_000;

    private final ZooKeeper zooKeeper;
    private final Events events = new Events();

    /// A watcher that records all events.
    public static final class Events implements Watcher {
        private final List<WatchedEvent> seen = new CopyOnWriteArrayList<>();

        @Override
        public void process(WatchedEvent event) {
            seen.add(event);
        }

        /// Znode events in order of arrival, formatted like `NodeCreated /a`.
        public List<String> ofZnodes() {
            return seen.stream()
                    .filter(event -> event.getType() != Event.EventType.None)
                    .map(event -> event.getType() + " " + event.getPath())
                    .toList();
        }

        public List<KeeperState> states() {
            return seen.stream()
                    .filter(event -> event.getType() == Event.EventType.None)
                    .map(WatchedEvent::getState)
                    .toList();
        }
    }

    /// Calls one of the constructors of {@link ZooKeeper}.
    private interface Factory {
        ZooKeeper open(Watcher watcher) throws IOException;
    }

    private StockClient(Factory factory) {
        try {
            zooKeeper = factory.open(events);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make a client", e);
        }
    }

    public static StockClient connect(Ensemble ensemble) {
        return connect(ensemble.members());
    }

    public static StockClient connect(Member member) {
        return connect(List.of(member));
    }

    /// Connects to any of the members. Requests fail with a connection loss when their server stops, so pass only
    /// servers that keep running, unless the test is about that.
    public static StockClient connect(List<Member> members) {
        return connect(Ensemble.connectString(members), SESSION_TIMEOUT_MILLIS);
    }

    /// Blocks until the session is established.
    public static StockClient connect(String connectString, int sessionTimeoutMillis) {
        var client = readWrite(connectString, sessionTimeoutMillis);
        client.awaitConnected();
        return client;
    }

    /// A session with settings for TLS or SASL. Blocks until it is established.
    public static StockClient connect(String connectString, int sessionTimeoutMillis, ZKClientConfig config) {
        var client =
                new StockClient(watcher -> new ZooKeeperAdmin(connectString, sessionTimeoutMillis, watcher, config));
        client.awaitConnected();
        return client;
    }

    /// A started Curator client. Does not wait for the connection.
    public static CuratorFramework curator(String connectString) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(
                connectString, SESSION_TIMEOUT_MILLIS, SESSION_TIMEOUT_MILLIS, new ExponentialBackoffRetry(100, 10));
        client.start();
        return client;
    }

    /// A client that needs a read-write server. Does not wait for the connection.
    public static StockClient readWrite(String connectString, int sessionTimeoutMillis) {
        return new StockClient(watcher -> new ZooKeeperAdmin(connectString, sessionTimeoutMillis, watcher));
    }

    /// A client that also accepts a read-only server. Does not wait for the connection.
    public static StockClient readOnlyAllowed(String connectString, int sessionTimeoutMillis) {
        return new StockClient(watcher -> new ZooKeeper(connectString, sessionTimeoutMillis, watcher, true));
    }

    /// Tries to resume another client's session. Does not wait for the result.
    public static StockClient attach(String connectString, int sessionTimeoutMillis, long sessionId, byte[] password) {
        return new StockClient(
                watcher -> new ZooKeeper(connectString, sessionTimeoutMillis, watcher, sessionId, password));
    }

    /// Tries to resume this client's session at `member`. Does not wait for the result.
    public StockClient attachAt(Member member) {
        return attach(member.address(), SESSION_TIMEOUT_MILLIS, zooKeeper.getSessionId(), zooKeeper.getSessionPasswd());
    }

    /// Creates an empty znode in a new session with `member`.
    public static void createThrough(Member member, String path) throws KeeperException, InterruptedException {
        try (StockClient client = connect(member)) {
            client.create(path);
        }
    }

    public String create(String path) throws KeeperException, InterruptedException {
        return create(path, CreateMode.PERSISTENT);
    }

    /// Creates an empty znode with the open ACL.
    public String create(String path, CreateMode mode) throws KeeperException, InterruptedException {
        return zooKeeper.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, mode);
    }

    /// Creates a persistent znode with the open ACL.
    public String create(String path, byte[] data) throws KeeperException, InterruptedException {
        return zooKeeper.create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /// Asserts that `path` is an ephemeral znode of this session.
    public void assertOwns(String path) throws KeeperException, InterruptedException {
        assertThat(zooKeeper.exists(path, false).getEphemeralOwner()).isEqualTo(zooKeeper.getSessionId());
    }

    /// Blocks until the session's watcher has been notified of `state`.
    public void awaitEvent(KeeperState state) {
        Eventually.holds(
                "the client is notified of " + state, () -> events.states().contains(state));
    }

    public void awaitConnected() {
        Eventually.holds("the session is connected", () -> zooKeeper.getState().isConnected());
    }

    public ZooKeeper zk() {
        return zooKeeper;
    }

    /// Only for a client from {@link #connect} or {@link #readWrite}.
    public ZooKeeperAdmin admin() {
        return (ZooKeeperAdmin) zooKeeper;
    }

    public Events events() {
        return events;
    }

    @Override
    public void close() {
        try {
            zooKeeper.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
