package io.quorate.acceptance.load;

import io.quorate.acceptance.harness.Worker;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.curator.RetryLoop;
import org.apache.curator.RetrySleeper;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.curator.utils.DefaultZookeeperFactory;
import org.apache.curator.utils.ZookeeperFactory;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/// The lock client that uses Curator. It guards its writes as `docs/recipes.md` describes, and retries each request
/// until it gets a reply.
public final class CuratorContender implements AutoCloseable {
    private static final int RETRY_MILLIS = 100;

    private final CuratorFrameworkFactory.Builder builder;
    private final Consumer<ConnectionState> listener;
    private final AtomicInteger retries = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    private volatile CuratorFramework client;

    private final class Mutex extends InterProcessMutex {
        Mutex() {
            super(client, Hold.LOCK, new StandardLockInternalsDriver() {
                @Override
                public String createsTheLock(CuratorFramework curator, String path, byte[] data) throws Exception {
                    // Under repeated connection losses, Curator's protected create can return null.
                    return Optional.ofNullable(super.createsTheLock(curator, path, data))
                            .orElseThrow(KeeperException.ConnectionLossException::new);
                }
            });
        }

        String znode() {
            return getLockPath();
        }
    }

    CuratorContender(String servers, Duration sessionTimeout) {
        this(servers, sessionTimeout, new DefaultZookeeperFactory(), _ -> {});
    }

    /// Does not wait for the connection.
    ///
    /// @param listener gets the states of all sessions
    public CuratorContender(
            String servers, Duration sessionTimeout, ZookeeperFactory factory, Consumer<ConnectionState> listener) {
        this.listener = listener;
        builder = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .zookeeperFactory(factory)
                .sessionTimeoutMs((int) sessionTimeout.toMillis())
                .connectionTimeoutMs((int) sessionTimeout.toMillis())
                .retryPolicy(new RetryForever(RETRY_MILLIS) {
                    @Override
                    public boolean allowRetry(int count, long elapsedMillis, RetrySleeper sleeper) {
                        retries.incrementAndGet();
                        return super.allowRetry(count, elapsedMillis, sleeper);
                    }
                })
                // The addresses in the configuration would bypass the proxies.
                .ensembleTracker(false);
        client = connect();
    }

    private CuratorFramework connect() {
        CuratorFramework started = builder.build();
        started.getConnectionStateListenable().addListener((_, state) -> listener.accept(state));
        started.start();
        return started;
    }

    /// Another instance after each failed turn.
    public CuratorFramework client() {
        return client;
    }

    public void awaitConnected() {
        Eventually.holds("Curator connects", () -> client.getZookeeperClient().isConnected());
    }

    /// Blocks until its server is current. Curator's own `sync` does not wait.
    void sync() throws Exception {
        boolean _ = RetryLoop.callWithRetry(client.getZookeeperClient(), () -> {
            client.getZookeeperClient().getZooKeeper().sync("/");
            return true;
        });
    }

    /// Blocks until it has the lock, which it keeps until its session ends.
    public void acquireAndKeep(String lock) throws Exception {
        new InterProcessMutex(client, lock).acquire();
    }

    /// How often Curator has repeated a request. Each of these may have been applied twice.
    int retries() {
        return retries.get();
    }

    /// The acknowledged writes to {@link Hold#STORE}.
    int writes() {
        return writes.get();
    }

    /// Returns whether it has had the lock for a whole turn. Otherwise it starts a new session, which removes a znode
    /// that Curator may have lost track of.
    boolean tryTurn(LockHistory history, Worker.Work meanwhile) throws Exception {
        try {
            var mutex = new Mutex();
            if (mutex.acquire(builder.getSessionTimeoutMs(), TimeUnit.MILLISECONDS)) {
                history.use(hold(mutex.znode()), meanwhile);
                mutex.release();
                return true;
            }
        } catch (KeeperException e) {
            if (e.code() != KeeperException.Code.NONODE && !Session.isTransient(e.code())) {
                throw e;
            }
        }
        client.close();
        client = connect();
        return false;
    }

    /// Curator promises no validity.
    private Hold hold(String znode) throws Exception {
        var stat = new Stat();
        client.getData().storingStatIn(stat).forPath(znode);
        CuratorOp isHeld = client.transactionOp().check().forPath(znode);
        Hold.Writer guarded = value -> {
            CuratorOp write = client.transactionOp().setData().forPath(Hold.STORE, value);
            client.transaction().forOperations(isHeld, write);
            writes.incrementAndGet();
        };
        return new Hold(stat.getCzxid(), () -> false, () -> client.getData().forPath(Hold.STORE), guarded);
    }

    long sessionId() throws Exception {
        return client.getZookeeperClient().getZooKeeper().getSessionId();
    }

    @Override
    public void close() {
        client.close();
    }
}
