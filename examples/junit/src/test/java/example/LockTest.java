package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.test.Zk;
import io.quorate.test.ZkTest;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.junit.jupiter.api.Test;

@ZkTest(servers = 3)
class LockTest {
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
    void theLockIsFreeWhenItsSessionHasExpired(Zk zk) throws Exception {
        try (CuratorFramework owner = connect(zk);
                CuratorFramework other = connect(zk)) {
            lock(owner).acquire();

            zk.expire(owner.getZookeeperClient().getZooKeeper().getSessionId());

            assertTrue(lock(other).acquire(0, TimeUnit.SECONDS));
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

    private static InterProcessMutex lock(CuratorFramework client) {
        return new InterProcessMutex(client, "/lock");
    }

    private static CuratorFramework connect(Zk zk) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(zk.connectString(), new RetryNTimes(10, 100));
        client.start();
        return client;
    }
}
