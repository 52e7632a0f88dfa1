package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.simulation.report.InvariantViolation;
import java.util.List;
import org.junit.jupiter.api.Test;

/// I-ZOOKEEPER: no txn that would crash a ZooKeeper server reaches it. The last server is a ZooKeeper model,
/// which crashes if the tree is more than four levels deep.
final class ZooKeeperLimitsScenarioTest {
    private static final long THIRD = 0b100;
    private static final long FOURTH = 0b1000;
    private static final String LIMITS = "/zookeeper/quota/ /zookeeper_limits";

    private static void createLevels(ScriptedClient client, int maxDepth) {
        for (int level = 1; level <= maxDepth; level++) {
            client.create("/a".repeat(level));
        }
    }

    private static ZnodeImage znode(String path) {
        return new ZnodeImage(path, new byte[0], Acl.OPEN, new StoredStat(1, 1, 0, 0, 0, 0, 0, 0, 1));
    }

    @Test
    void existingLimitsWithoutASubtreeCannotBeDeleted() {
        Scenario scenario = Scenario.reconfigurableMixed(3, 0, THIRD);
        scenario.beginWith(DiskCopy.stateAt(Zxid.of(1, 1), List.of(znode("/zookeeper/quota/ "), znode(LIMITS))));
        scenario.start(1, 2);
        ScriptedClient client = scenario.client(scenario.awaitLeader(1, 2));
        scenario.start(3);
        Request deletion = new Request.Delete(LIMITS, -1);
        assertThat(client.call(deletion).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        client.call(new Request.Multi(OpCode.MULTI, List.of(ScriptedClient.createRequest("/a", 0), deletion)));
        assertThat(client.exists("/a")).isFalse();
        scenario.assertConverges();
        assertThat(scenario.tree(3).find(LIMITS)).isNotNull();
    }

    /// A joining server follows before it becomes a member.
    @Test
    void aJoiningZooKeeperIsAlreadyProtected() {
        Scenario scenario = Scenario.reconfigurableMixed(3, 1, FOURTH);
        scenario.start(1, 2, 3);
        ScriptedClient client = scenario.client(scenario.awaitLeader(1, 2, 3));
        createLevels(client, 4);
        scenario.install(4);
        assertThat(client.call(ScriptedClient.createRequest("/a".repeat(5), 0)).error())
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(client.reconfigureAsync(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        assertThat(client.call(ScriptedClient.createRequest("/a".repeat(5), 0)).error())
                .isEqualTo(ErrorCode.BAD_ARGUMENTS);
        client.create("/b");
        scenario.until("the new member has it", () -> scenario.tree(4).find("/b") != null);
    }

    /// This cannot be prevented. Operators are warned before they migrate back to ZooKeeper.
    @Test
    void aZooKeeperThatJoinsADeepTreeCrashes() {
        Scenario scenario = Scenario.reconfigurableMixed(3, 1, FOURTH);
        scenario.start(1, 2, 3);
        createLevels(scenario.client(scenario.awaitLeader(1, 2, 3)), 5);
        assertThatThrownBy(() -> scenario.install(4))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("I-ZOOKEEPER")
                .hasMessageContaining("/a/a/a/a/a");
    }
}
