package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// One client is cut off while its rival goes on.
@Timeout(60)
@Execution(ExecutionMode.CONCURRENT)
final class CutOffTest {
    @ZkTest(servers = 3)
    void aClientThatIsCutOffLosesItsLockAfterItsTimeout(Zk zk) throws Exception {
        try (var holder = new StockClient(zk.connectString());
                var rival = new StockClient(zk.connectString())) {
            zk.freeze();
            holder.create("/lock", CreateMode.EPHEMERAL);

            zk.cutOff(holder.session());

            holder.awaitState(KeeperState.Disconnected);
            zk.advance(Duration.ofSeconds(19));
            assertThat(rival.zooKeeper.exists("/lock", true)).isNotNull();
            zk.advance(Duration.ofSeconds(5));
            assertThat(rival.nextChange().getType()).isEqualTo(EventType.NodeDeleted);
            rival.create("/lock", CreateMode.EPHEMERAL);
            zk.heal();
            holder.awaitState(KeeperState.Expired);
        }
    }

    @ZkTest(servers = 3)
    void anUnawareHolderLearnsOfItsExpiryAfterHeal(Zk zk) throws Exception {
        try (var holder = new StockClient(zk.connectString());
                var rival = new StockClient(zk.connectString())) {
            holder.create("/lock", CreateMode.EPHEMERAL);

            zk.cutOffUnnoticed(holder.session());
            var lateWrite = holder.createAsync("/late", CreateMode.PERSISTENT);
            zk.expire(holder.session());
            rival.create("/lock", CreateMode.EPHEMERAL);

            assertThat(holder.zooKeeper.getState()).isEqualTo(ZooKeeper.States.CONNECTED);
            assertThat(lateWrite).isNotDone();
            zk.heal();
            holder.awaitState(KeeperState.Expired);
            assertThat(lateWrite.get()).isNull();
            assertThat(rival.exists("/late")).isFalse();
        }
    }

    @ZkTest
    void closingAnUnawareClientReturnsAndLeavesItsSession(Zk zk) throws Exception {
        try (var rival = new StockClient(zk.connectString())) {
            zk.freeze();
            try (var holder = new StockClient(zk.connectString())) {
                holder.create("/lock", CreateMode.EPHEMERAL);
                zk.cutOffUnnoticed(holder.session());
            }
            assertThat(rival.exists("/lock")).isTrue();
        }
    }

    @ZkTest
    void healDeliversWhatABlackHoleHasHeld(Zk zk) throws Exception {
        try (var client = new StockClient(zk.connectString());
                var rival = new StockClient(zk.connectString())) {
            assertThat(client.zooKeeper.exists("/first", true)).isNull();

            zk.blackHole(client.session());
            var write = client.createAsync("/first/second", CreateMode.PERSISTENT);
            rival.create("/first", CreateMode.PERSISTENT);
            zk.heal();

            assertThat(client.next().getType()).isEqualTo(EventType.NodeCreated);
            assertThat(write.get()).isEqualTo("/first/second");
        }
    }

    @ZkTest
    void anUnknownSessionIsRejected(Zk zk) {
        assertThatThrownBy(() -> zk.cutOff(0)).hasMessage("there is no session 0x0");
        assertThatThrownBy(() -> zk.blackHole(5)).hasMessage("there is no session 0x5");
        assertThatThrownBy(() -> zk.cutOffUnnoticed(5)).isInstanceOf(IllegalArgumentException.class);
    }
}
