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
import io.quorate.simulation.report.Violation;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/// I-ZOOKEEPER: no txn that would crash a ZooKeeper server reaches it. The last server is a ZooKeeper model,
/// which crashes if the tree is more than four levels deep.
final class ZooKeeperLimitsScenarioTest {
    private static final long THIRD = 0b100;
    private static final long FOURTH = 0b1000;
    private static final String LIMITS = "/zookeeper/quota/ /zookeeper_limits";

    private static void createLevels(Guest guest, int levels) {
        for (int level = 1; level <= levels; level++) {
            guest.create("/a".repeat(level));
        }
    }

    private static Tree with(String... paths) {
        TreeBuilder past = new TreeBuilder();
        Tree.fresh().znodes().forEachRemaining(past::znode);
        for (String path : paths) {
            past.znode(new ZnodeImage(path, new byte[0], Acl.OPEN, new StoredStat(1, 1, 0, 0, 0, 0, 0, 0, 1)));
        }
        return past.build(Zxid.of(1, 1));
    }

    @Test
    void limitsOfNothingThatAreThereStay() {
        Stage stage = Stage.changingInCompany(3, 0, THIRD);
        stage.beginWith(with("/zookeeper/quota/ ", LIMITS));
        stage.start(1, 2);
        Guest guest = stage.guest(stage.awaitLeader(1, 2));
        stage.start(3);
        Request deletion = new Request.Delete(LIMITS, -1);
        assertThat(guest.ask(deletion).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        guest.ask(new Request.Multi(OpCode.MULTI, List.of(Guest.creation("/a", 0), deletion)));
        assertThat(guest.sees("/a")).isFalse();
        stage.allEndsWell();
        assertThat(stage.tree(3).find(LIMITS)).isNotNull();
    }

    /// A joining server follows before it becomes a member.
    @Test
    void aZooKeeperThatIsToJoinIsSparedAlready() {
        Stage stage = Stage.changingInCompany(3, 1, FOURTH);
        stage.start(1, 2, 3);
        Guest guest = stage.guest(stage.awaitLeader(1, 2, 3));
        createLevels(guest, 4);
        stage.install(4);
        assertThat(guest.ask(Guest.creation("/a".repeat(5), 0)).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(guest.changing(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        assertThat(guest.ask(Guest.creation("/a".repeat(5), 0)).error()).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        guest.create("/b");
        stage.until("the new member has it", () -> stage.tree(4).find("/b") != null);
    }

    /// This cannot be prevented. Operators are warned before they migrate back to ZooKeeper.
    @Test
    void aZooKeeperThatComesToADeepTreeEnds() {
        Stage stage = Stage.changingInCompany(3, 1, FOURTH);
        stage.start(1, 2, 3);
        createLevels(stage.guest(stage.awaitLeader(1, 2, 3)), 5);
        assertThatThrownBy(() -> stage.install(4))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("I-ZOOKEEPER")
                .hasMessageContaining("/a/a/a/a/a");
    }
}
