package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.simulation.world.Misdeed;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Mixed ensembles of Quorate servers and ZooKeeper models, some with bugs. Usually the last server is the
/// model. It has the highest id, so it leads if the histories are equal.
final class CompanyScenarioTest {
    private static final long THIRD = 0b100;
    private static final long FIFTH = 0b10000;

    @ParameterizedTest
    @ValueSource(longs = {0b001, 0b100, 0b011, 0b110})
    void serversOfBothMakesAreOneEnsemble(long others) {
        Stage stage = Stage.inCompany(3, others);
        stage.startAll();
        int own = Long.numberOfTrailingZeros(~others) + 1;
        Guest guest = stage.guest(own);
        guest.create("/first");
        int leader = stage.leader();
        if (leader != own) {
            stage.crash(leader);
            stage.awaitLeader(stage.others(leader));
            stage.start(leader);
        }
        Guest later = stage.guest(own);
        later.create("/second");
        later.sync();
        stage.allEndsWell();
        stage.allHave("/first", "/second");
    }

    /// I-LOG-CONTIGUOUS, I-DIGEST: the leader's log has an uncommitted txn, followed by a gap that a snapshot
    /// covered. The leader sends that log to a lagging follower. The follower detects the mismatch with the
    /// next txn and fetches a snapshot.
    @Test
    void whoIsSentTxnsThatNobodyCommittedFindsOutWithTheNext() {
        Stage stage = Stage.inCompany(5, FIFTH, Misdeed.KEEPS_LOG_BEHIND_SNAPSHOTS);
        stage.startAll();
        assertThat(stage.leader()).isEqualTo(5);
        Guest guest = stage.guest(2);
        guest.create("/common");
        stage.pass(1);
        stage.crash(1);
        stage.logsAloneAndCrashes(5, guest, "/orphan");
        Guest other = stage.guest(stage.awaitLeader(2, 3, 4));
        other.create("/y1");
        other.create("/y2");
        stage.start(5);
        assertThat(stage.synchronisationOf(5)).isEqualTo("snap");

        stage.crashAll();
        stage.start(2, 4, 5);
        assertThat(stage.leader()).isEqualTo(5);
        stage.start(1);
        assertThat(stage.tree(1).find("/orphan"))
                .as("the follower cannot detect it yet")
                .isNotNull();
        stage.guest(2).create("/next");
        stage.until(
                "server 1 has detected the mismatch",
                () -> stage.isServing(1) && stage.tree(1).find("/orphan") == null);
        stage.allEndsWell();
        stage.allHave("/common", "/y1", "/y2", "/next");
        stage.noneHas("/orphan");
    }

    /// I-LOG-CONTIGUOUS: the leader proposes a second txn with the last zxid. Followers do not log it, and
    /// writes continue under whichever server leads next.
    @Test
    void aSecondTxnUnderOneZxidIsNotLogged() {
        Stage stage = Stage.inCompany(3, THIRD, Misdeed.REPEATS_ZXIDS);
        stage.startAll();
        assertThat(stage.leader()).isEqualTo(3);
        for (int i = 0; i < 25; i++) {
            stage.until(
                    "both serve",
                    () -> stage.isServing(1) && stage.isServing(2) && (stage.isLeading(2) || stage.isLeading(3)));
            Guest guest = stage.guest(1);
            guest.creating("/c" + i);
            stage.pass(1);
        }
        stage.allEndsWell();
        stage.allHave("/c0", "/c8", "/c24");
    }

    /// I-DIGEST: the leader removes a znode without a txn. Its followers detect that with the next txn. They
    /// cannot know which tree is correct, so they adopt the leader's.
    @Test
    void aLeaderThatChangesItsTreeByItselfIsFoundOut() {
        Stage stage = Stage.inCompany(3, THIRD, Misdeed.REMOVES_WITHOUT_TXN);
        TreeBuilder past = new TreeBuilder();
        Tree.fresh().znodes().forEachRemaining(past::znode);
        StoredStat ofNobody = new StoredStat(1, 1, 0, 0, 0, 0, 0, 0x77, 1);
        past.znode(new ZnodeImage("/ephemeral", new byte[0], Acl.OPEN, ofNobody));
        stage.beginWith(past.build(Zxid.of(1, 1)));
        stage.startAll();
        assertThat(stage.leader()).isEqualTo(3);
        assertThat(stage.tree(1).find("/ephemeral")).isNotNull();
        stage.guest(1);
        stage.until(
                "both have detected the mismatch",
                () -> stage.isServing(1)
                        && stage.isServing(2)
                        && stage.tree(1).find("/ephemeral") == null
                        && stage.tree(2).find("/ephemeral") == null);
        stage.allEndsWell();
    }

    /// I-DURABLE: a server treats txns as logged that its disk has lost. Acknowledged writes survive on the
    /// other disks, and the server receives them again.
    @Test
    void whatOneServerOnlyBelievesToHaveLoggedIsWithTheOthers() {
        Stage stage = Stage.inCompany(5, FIFTH, Misdeed.KEEPS_WHAT_IS_NOT_LOGGED);
        stage.start(1, 2, 3, 4);
        int leader = stage.awaitLeader(1, 2, 3, 4);
        Guest guest = stage.guest(leader);
        guest.create("/before");
        stage.start(5);
        stage.fate().failDisk(5, 1);
        guest.create("/z1");
        guest.create("/z2");
        stage.pass(2);
        stage.fate().repairDisk(5);
        stage.awaitServing(5);
        guest.create("/z3");
        stage.pass(1);
        stage.crash(5);
        stage.start(5);
        stage.allEndsWell();
        for (int own = 1; own <= 4; own++) {
            for (String path : new String[] {"/before", "/z1", "/z2", "/z3"}) {
                assertThat(stage.tree(own).find(path)).as(path + " on " + own).isNotNull();
            }
        }
    }

    /// I-LIVENESS: for each bug of the third server, the other two keep serving and agree, although the third
    /// fails repeatedly during writes.
    @ParameterizedTest
    @EnumSource
    void twoOfThreeServeAndAgreeWhateverTheThirdDoes(Misdeed misdeed) {
        Stage stage = Stage.inCompany(3, THIRD, misdeed);
        stage.startAll();
        for (int i = 0; i < 6; i++) {
            Guest guest = stage.guest(1 + i % 2);
            guest.creating("/a" + i);
            guest.creating("/b" + i);
            stage.passMillis(3);
            if (i % 3 == 0) {
                stage.crash(3);
            } else if (i % 3 == 1) {
                stage.isolate(3);
                stage.pass(15);
            } else {
                stage.fate().failDisk(3, 1);
                stage.pass(2);
                stage.fate().repairDisk(3);
            }
            stage.heal();
            stage.launch(3);
            stage.awaitServing(1, 2);
        }
        Guest last = stage.guest(1);
        last.create("/last");
        stage.pass(5);
        stage.until(
                "both agree",
                () -> stage.isServing(1)
                        && stage.isServing(2)
                        && stage.tree(1).digest().equals(stage.tree(2).digest()));
        assertThat(stage.tree(2).find("/last")).isNotNull();
    }
}
