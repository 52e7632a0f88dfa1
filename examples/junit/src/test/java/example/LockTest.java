package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.test.Zk;
import io.quorate.test.ZkTest;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

@ZkTest(servers = 3)
class LockTest {
    /** The classic test of a lock: its holder loses it without noticing, and tries to write. */
    @Test
    void aFormerHolderCannotWrite(Zk zk) throws Exception {
        try (CuratorFramework owner = connect(zk);
                CuratorFramework rival = connect(zk)) {
            owner.create().forPath("/report", new byte[0]);
            GuardedLock first = new GuardedLock(owner);
            GuardedLock second = new GuardedLock(rival);
            first.acquire();
            first.write("/report", "first");
            long session = owner.getZookeeperClient().getZooKeeper().getSessionId();

            zk.cutOffUnnoticed(session);
            zk.expire(session);
            assertTrue(second.acquire(0, TimeUnit.SECONDS));
            assertTrue(first.isOwnedByCurrentThread()); // both claim the lock
            second.write("/report", "second");

            zk.heal();
            assertThrows(KeeperException.class, () -> first.write("/report", "late"));
            assertEquals("second", new String(rival.getData().forPath("/report"), UTF_8));
        }
    }

    @Test
    void theLockSurvivesItsLeader(Zk zk) throws Exception {
        try (CuratorFramework owner = connect(zk);
                CuratorFramework other = connect(zk)) {
            lock(owner).acquire();

            zk.kill(zk.leader());

            assertFalse(lock(other).acquire(0, TimeUnit.SECONDS));
        }
    }

    @Test
    void aLostReplyLeavesNoSecondZnode(Zk zk) throws Exception {
        try (CuratorFramework owner = connect(zk)) {
            owner.create().forPath("/lock");

            zk.loseNextWriteReply();
            lock(owner).acquire();

            assertEquals(1, owner.getChildren().forPath("/lock").size());
        }
    }

    /** The code under test. Without its check, the first test fails. */
    private static final class GuardedLock extends InterProcessMutex {
        private final CuratorFramework client;

        GuardedLock(CuratorFramework client) {
            super(client, "/lock");
            this.client = client;
        }

        void write(String path, String text) throws Exception {
            CuratorOp check = client.transactionOp().check().forPath(getLockPath());
            CuratorOp write = client.transactionOp().setData().forPath(path, text.getBytes(UTF_8));
            client.transaction().forOperations(check, write);
        }
    }

    private static InterProcessMutex lock(CuratorFramework client) {
        return new InterProcessMutex(client, "/lock");
    }

    private static CuratorFramework connect(Zk zk) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(zk.connectString(), new RetryNTimes(10, 100));
        client.start();
        return client;
    }
}
