package io.quorate.acceptance.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.StockClient;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/// A session of ZooKeeper's client, and the errors that a test allows for it. One thread at a time may use it.
final class Session implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final String ROOT = "/sessions";
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final String name;
    private final Supplier<StockClient> connector;
    private final Predicate<Code> allowed;
    private StockClient client;
    private boolean hasEphemeral;

    /// An expiry before this time breaks the promise. Half of the timeout is left as a margin.
    private long safeUntilNanos = System.nanoTime();

    private int expiries;

    interface Call<T> {
        T on(ZooKeeper zk) throws Exception;
    }

    private Session(String name, Supplier<StockClient> connector, Predicate<Code> allowed) {
        this.name = name;
        this.connector = connector;
        this.allowed = allowed;
        client = connector.get();
    }

    /// A session that is replaced when it expires. It checks that it does not expire early, and that its ephemeral
    /// znode lasts exactly as long as it does.
    static Session renewed(String name, String servers) throws Exception {
        var session =
                new Session(name, () -> StockClient.readWrite(servers, (int) TIMEOUT.toMillis()), Session::isTransient);
        session.create(ROOT, "");
        session.create(ROOT + "/" + name, "");
        session.checkEphemeral();
        return session;
    }

    /// A session that may lose its connection, but must not expire.
    static Session lasting(String name, StockClient client) {
        return new Session(name, () -> client, code -> code == Code.CONNECTIONLOSS);
    }

    /// A session in which no request may fail.
    static Session undisturbed(String name, StockClient client) {
        return new Session(name, () -> client, _ -> false);
    }

    boolean allows(Code code) {
        return allowed.test(code);
    }

    /// Whether a fault explains the error.
    static boolean isTransient(Code code) {
        return code == Code.CONNECTIONLOSS
                || code == Code.SESSIONMOVED
                || code == Code.SESSIONEXPIRED
                || code == Code.OPERATIONTIMEOUT
                || code == Code.REQUESTTIMEOUT;
    }

    /// Another instance after each expiry.
    ZooKeeper zk() {
        return client.zk();
    }

    int expiries() {
        return expiries;
    }

    /// Repeats the call until a server replies, in a new session if necessary.
    <T> T retry(Call<T> call) throws Exception {
        while (true) {
            try {
                return call.on(zk());
            } catch (KeeperException e) {
                if (!allows(e.code())) {
                    throw e;
                }
                if (e.code() == Code.SESSIONEXPIRED) {
                    replace();
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private void replace() {
        assertThat(System.nanoTime() - safeUntilNanos)
                .withFailMessage(
                        "the session 0x%x of %s has expired less than half of its timeout after an acknowledged write",
                        zk().getSessionId(), name)
                .isPositive();
        client.close();
        client = connector.get();
        hasEphemeral = false;
        expiries++;
    }

    /// Notes that a write of the current session was acknowledged.
    void onWritten(long sentNanos) {
        safeUntilNanos = sentNanos + TIMEOUT.toNanos() / 2;
    }

    /// An operator is about to end the session.
    void allowExpiry() {
        safeUntilNanos = System.nanoTime();
    }

    /// Creates a persistent znode unless it exists.
    void create(String path, String data) throws Exception {
        String _ = retry(zk -> createIfAbsent(zk, path, data, CreateMode.PERSISTENT));
    }

    private static String createIfAbsent(ZooKeeper zk, String path, String data, CreateMode mode) throws Exception {
        try {
            return zk.create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, mode);
        } catch (KeeperException.NodeExistsException _) {
            return path;
        }
    }

    /// Writes to the session's ephemeral znode. Only a live session can learn from a write that it is missing.
    void checkEphemeral() throws Exception {
        boolean _ = retry(zk -> {
            // The first reply tells the session's id.
            var _ = zk.exists(ROOT, false);
            String path = ROOT + "/" + name + "/" + zk.getSessionId();
            if (!hasEphemeral) {
                String _ = createIfAbsent(zk, path, "", CreateMode.EPHEMERAL);
                hasEphemeral = true;
            }
            long sentNanos = System.nanoTime();
            try {
                assertThat(zk.setData(path, null, -1).getEphemeralOwner())
                        .as("the owner of %s", path)
                        .isEqualTo(zk.getSessionId());
            } catch (KeeperException.NoNodeException e) {
                throw new AssertionError("the ephemeral znode " + path + " is gone, but its session is alive", e);
            }
            onWritten(sentNanos);
            return true;
        });
    }

    /// Asserts that no earlier session has left its ephemeral znode.
    void assertSettled(ZooKeeper reader) throws Exception {
        assertThat(reader.getChildren(ROOT + "/" + name, false))
                .as("the sessions of %s that have an ephemeral znode", name)
                .isSubsetOf(Long.toString(zk().getSessionId()));
    }

    @Override
    public void close() {
        client.close();
    }
}
