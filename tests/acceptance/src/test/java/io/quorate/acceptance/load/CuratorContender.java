package io.quorate.acceptance.load;

import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/// Competes for the lock with Curator's mutex, and guards its writes as `docs/recipes.md` describes.
final class CuratorContender implements AutoCloseable {
    private final String servers;
    private volatile CuratorFramework client;

    private final class Mutex extends InterProcessMutex {
        Mutex() {
            super(client, Hold.LOCK);
        }

        String znode() {
            return getLockPath();
        }
    }

    CuratorContender(String servers) {
        this.servers = servers;
        client = connect(servers);
    }

    private static CuratorFramework connect(String servers) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .sessionTimeoutMs((int) Session.TIMEOUT.toMillis())
                .retryPolicy(new RetryForever(100))
                // The addresses in the configuration would bypass the proxies.
                .ensembleTracker(false)
                .build();
        client.start();
        return client;
    }

    /// Returns whether it has had the lock for a whole turn. Otherwise it starts a new session, which removes a znode
    /// that Curator may have lost track of.
    boolean tryTurn(LockHistory history, Runnable meanwhile) throws Exception {
        try {
            var mutex = new Mutex();
            if (mutex.acquire(Session.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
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
        client = connect(servers);
        return false;
    }

    /// Curator promises no validity.
    private Hold hold(String znode) throws Exception {
        var stat = new Stat();
        client.getData().storingStatIn(stat).forPath(znode);
        CuratorOp isHeld = client.transactionOp().check().forPath(znode);
        Hold.Writer guarded = value -> client.transaction()
                .forOperations(isHeld, client.transactionOp().setData().forPath(Hold.STORE, value));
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
