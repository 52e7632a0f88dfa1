package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.StoredStat;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.simulation.world.Gate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A lagging server gets exactly the leader's history.
final class SynchronisationScenarioTest {
    /// I-DURABLE: a follower does not apply a txn that it cannot log, even if the txn is committed.
    @Test
    void aFollowerWhoseDiskFailsNeverGetsAheadOfIt() {
        Stage stage = Stage.of(3).startAll();
        int victim = stage.followers()[0];
        Guest guest = stage.guest(stage.leader());
        guest.create("/before");
        stage.fate().failDisk(victim, 1);

        guest.create("/z1");
        guest.create("/z2");
        stage.awaitDown(victim);
        stage.fate().repairDisk(victim);
        stage.start(victim);
        guest.create("/z3");

        stage.crash(victim);
        stage.start(victim);
        stage.allEndsWell();
        stage.allHave("/before", "/z1", "/z2", "/z3");
    }

    /// I-NO-APPLY-AHEAD: with a slow disk, the commit arrives long before the flush ends.
    @Test
    void aFollowerWithASlowDiskAppliesOnlyWhatIsDurable() {
        Stage stage = Stage.of(3).startAll();
        int victim = stage.followers()[0];
        Guest guest = stage.guest(stage.leader());
        stage.fate().slowDisk(victim, 1000);

        guest.create("/committed");
        stage.passMillis(100);
        assertThat(stage.tree(victim).find("/committed")).isNull();

        stage.crash(victim);
        stage.start(victim);
        stage.allEndsWell();
        stage.allHave("/committed");
    }

    /// I-LOG-CONTIGUOUS: proposals follow a TRUNC, and the learner is killed right before or after NEWLEADER.
    /// Each received txn is in both the log and the tree, or in neither.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatIsCutBackLogsWhatFollows(boolean newLeaderIsHeard) {
        Stage stage = Stage.of(3).startAll();
        int cut = stage.leader();
        Guest guest = stage.guest(cut);
        guest.create("/common");
        stage.logsAloneAndCrashes(cut, guest, "/orphan");
        int[] others = stage.others(cut);
        int leader = stage.awaitLeader(others);
        int witness = stage.others(cut, leader)[0];
        guest.comeTo(leader);

        // No ACK reaches the leader, so the next proposals stay uncommitted.
        stage.fate().cut(witness, leader);
        guest.creating("/y1");
        guest.creating("/y2");
        stage.launch(cut);
        if (newLeaderIsHeard) {
            stage.killAfter(cut, Moment.hears(PeerMessage.NewLeader.class));
        } else {
            stage.killBefore(cut, Moment.hears(PeerMessage.NewLeader.class));
        }
        stage.until("server " + cut + " follows", () -> stage.isUp(cut));
        stage.awaitDown(cut);
        assertThat(stage.synchronisationOf(cut)).isEqualTo("trunc");

        stage.heal();
        stage.crash(leader);
        stage.start(cut, witness);
        stage.crash(cut);
        stage.allEndsWell();
        stage.allHave("/common");
        stage.noneHas("/orphan");
    }

    /// I-NO-APPLY-AHEAD: committed txns follow a TRUNC, and the link breaks before NEWLEADER. The learner keeps
    /// running, and reports to the next leader only the txns in its log.
    @Test
    void whatFollowsACutIsLoggedBeforeItCounts() {
        Stage stage = Stage.of(5).startAll();
        int cut = stage.leader();
        Guest guest = stage.guest(cut);
        guest.create("/common");
        stage.logsAloneAndCrashes(cut, guest, "/orphan");
        int leader = stage.awaitLeader(stage.others(cut));
        guest.comeTo(leader);

        // The followers' ACKs commit these txns. The slow leader has not applied them, so they follow the
        // TRUNC.
        stage.fate().slowDisk(leader, 30_000);
        guest.creating("/y1");
        guest.creating("/y2");
        stage.passMillis(100);
        int[] commits = {0};
        stage.rule(
                cut,
                what -> {
                    commits[0] += Moment.hears(PeerMessage.Commit.class).test(what) ? 1 : 0;
                    return Moment.hears(PeerMessage.NewLeader.class).test(what);
                },
                Gate.Verdict.LOSE);
        stage.launch(cut);
        stage.until("the server receives the commits after the TRUNC", () -> commits[0] >= 2);
        assertThat(stage.synchronisationOf(cut)).isEqualTo("trunc");
        stage.passMillis(50);
        stage.fate().breakLinks(cut, leader, 0);
        stage.crash(leader);
        stage.forgetRules();

        stage.awaitServing(stage.others(leader));
        stage.guest(stage.awaitLeader(stage.others(leader))).create("/z");
        stage.crash(cut);
        stage.start(cut);
        stage.allEndsWell();
        stage.allHave("/common", "/y1", "/y2", "/z");
        stage.noneHas("/orphan");
    }

    /// I-DURABLE, I-PREFIX: a snapshot from the leader replaces a log with an uncommitted txn. That txn is gone
    /// permanently, and later learners get no history with a gap. A SNAP is needed because the leader has no
    /// txn of that epoch to truncate to.
    @Test
    void aSnapshotFromTheLeaderLeavesNoOrphanThatCouldBeHandedOn() {
        Stage stage = Stage.of(5).start(3, 4, 5, 1, 2);
        int first = stage.leader();
        Guest guest = stage.guest(first);
        guest.create("/x");
        int away = stage.followers()[0];
        stage.crash(away);
        stage.crash(first);
        int orphaned = stage.awaitLeader(stage.others(first, away));
        stage.start(first);
        guest.comeTo(orphaned);
        theOrphanIsNotHandedOn(stage, guest, orphaned, away, "snap");
    }

    /// The same with a TRUNC: the leader has the txn right before the uncommitted one.
    @Test
    void anOrphanBehindTheEndOfItsEpochIsCutOffAndNotHandedOn() {
        Stage stage = Stage.of(5).start(3, 4, 5, 1, 2);
        int orphaned = stage.leader();
        Guest guest = stage.guest(orphaned);
        guest.create("/x");
        int away = stage.followers()[0];
        stage.crash(away);
        theOrphanIsNotHandedOn(stage, guest, orphaned, away, "trunc");
    }

    private static void theOrphanIsNotHandedOn(Stage stage, Guest guest, int orphaned, int away, String how) {
        stage.logsAloneAndCrashes(orphaned, guest, "/orphan");
        int[] rest = stage.others(orphaned, away);
        Guest next = stage.guest(stage.awaitLeader(rest));
        next.create("/y1");
        next.create("/y2");
        next.create("/y3");
        stage.start(orphaned);
        assertThat(stage.synchronisationOf(orphaned)).isEqualTo(how);
        assertThat(Platter.copyOf(stage, orphaned).mentions("/orphan")).isFalse();

        stage.crashAll();
        stage.start(orphaned, rest[0], rest[1]);
        assertThat(stage.leader()).isEqualTo(orphaned);
        stage.start(away);

        stage.allEndsWell();
        stage.allHave("/x", "/y1", "/y2", "/y3");
        stage.noneHas("/orphan");
    }

    /// ZOOKEEPER-2845, I-PREFIX: a leader logs a txn, loses its quorum, and follows a leader that lacks the
    /// txn. The txn is in its log but not in its tree, so the log must be truncated.
    @Test
    void aLeaderThatLosesItsQuorumGivesUpWhatItLoggedAlone() {
        Stage stage = Stage.of(3).startAll();
        int old = stage.leader();
        Guest guest = stage.guest(old);
        guest.create("/common");
        stage.isolate(old);
        guest.creating("/orphan");
        stage.awaitLooking(old);
        assertThat(stage.diskHas(old, "/orphan")).isTrue();

        stage.awaitLeader(stage.others(old));
        stage.heal();
        stage.awaitServing(old);
        assertThat(stage.diskHas(old, "/orphan")).isFalse();

        stage.crash(old);
        stage.start(old);
        stage.allEndsWell();
        stage.allHave("/common");
        stage.noneHas("/orphan");
    }

    /// ZOOKEEPER-3642, I-DURABLE: a snapshot arrives, but NEWLEADER does not. The server reports to the next
    /// leader only what is on its disk.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotWithoutNewleaderCountsOnlyIfItIsOnDisk(boolean installed) {
        Stage stage = Stage.of(3, 1000, 2).startAll();
        int behind = stage.followers()[0];
        int leader = stage.fallBehind(behind);
        int other = stage.others(behind, leader)[0];

        stage.lose(behind, Moment.hears(PeerMessage.NewLeader.class));
        Moment.Awaited arrival = new Moment.Awaited(
                installed ? Moment.learns(Event.SnapshotInstalled.class) : Moment.learns(Event.SnapshotReceived.class));
        stage.rule(behind, arrival, Gate.Verdict.PASS);
        stage.launch(behind);
        stage.until("the snapshot has arrived", arrival::hasCome);
        assertThat(stage.synchronisationOf(behind)).isEqualTo("snap");
        stage.fate().breakLinks(behind, leader, 0);
        stage.forgetRules();

        stage.crash(leader);
        stage.awaitServing(behind, other);
        stage.guest(other).create("/c");
        stage.crash(behind);
        stage.start(behind);
        stage.allEndsWell();
        stage.allHave("/missed1", "/missed9", "/c");
    }

    /// ZOOKEEPER-4925 and 2418, I-LOG-CONTIGUOUS: a stale server receives a snapshot and becomes leader. There
    /// is a gap after the txns that it cached earlier, so another stale server must get a snapshot.
    @Test
    void whoWasSentASnapshotHandsOnNothingFromBeforeIt() {
        Stage stage = Stage.of(5, 1000, 2).startAll();
        int stale = stage.followers()[0];
        int caughtUp = stage.followers()[3];
        int[] full = stage.others(stale, caughtUp);
        stage.guest(stage.leader()).create("/before");
        stage.passMillis(500);
        stage.crash(stale, caughtUp);
        Guest guest = stage.guest(stage.awaitLeader(full));
        for (int i = 1; i <= 9; i++) {
            guest.create("/missed" + i);
        }
        stage.crash(full);
        stage.start(full);
        stage.start(caughtUp);
        assertThat(stage.synchronisationOf(caughtUp)).isEqualTo("snap");
        stage.guest(stage.awaitLeader(full)).create("/later");
        stage.passMillis(500);

        // Of the up-to-date servers, only this one, which keeps running, and one with a lower id remain.
        stage.crash(full);
        stage.launch(full[0], stale);
        assertThat(stage.awaitLeader(caughtUp, full[0])).isEqualTo(caughtUp);
        stage.awaitServing(stale);
        assertThat(stage.synchronisationOf(stale)).isEqualTo("snap");
        stage.allEndsWell();
        stage.allHave("/before", "/missed1", "/missed9", "/later");
    }

    /// An old bug has left a server with a different tree at the same zxid. The server detects that from the
    /// next txn's digest, and replaces its state with a snapshot.
    @Test
    void aServerWhoseTreeDiffersAsksForASnapshot() {
        Stage stage = Stage.unjudged(3);
        StoredStat stat = new StoredStat(1, 1, 0, 0, 0, 0, 0, 0, 1);
        stage.beginWith(Platter.stateWith("/same", stat));
        stage.beginWith(1, Platter.stateWith("/different", stat));
        stage.startAll();
        assertThat(stage.synchronisationOf(1)).isEqualTo("diff");

        stage.guest(stage.leader()).create("/a");
        stage.until(
                "the server requests a snapshot",
                () -> stage.synchronisationOf(1).equals("snap"));
        stage.allEndsWell();
        stage.allHave("/same", "/a");
        stage.noneHas("/different");
        assertThat(Platter.copyOf(stage, 1).mentions("/different")).isFalse();
    }

    /// ZOOKEEPER-2872, 3911, 3023, 4646 and 4785, I-DURABLE, I-INITIAL-HISTORY: the power fails right after a
    /// learner acknowledges NEWLEADER. All that it received by DIFF or SNAP is on its disk.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsAcknowledgedWithNewleaderSurvivesThePower(boolean bySnapshot) {
        for (long seed = 1; seed <= 5; seed++) {
            Stage stage = Stage.of(3, seed).startAll();
            int learner = stage.followers()[0];
            Guest guest = stage.guest(stage.leader());
            guest.create("/a");
            stage.crash(learner);
            if (bySnapshot) {
                stage.fate().wipe(learner);
            }
            guest.create("/b");
            guest.create("/c");

            stage.killAfter(learner, Moment.says(PeerMessage.Ack.class));
            stage.launch(learner);
            stage.until("server " + learner + " runs", () -> stage.isUp(learner));
            stage.awaitDown(learner);
            stage.crash(learner);
            assertThat(stage.diskHas(learner, "/b")).isTrue();
            assertThat(stage.diskHas(learner, "/c")).isTrue();
            assertThat(stage.disk(learner).currentEpoch())
                    .isEqualTo(stage.disk(stage.leader()).currentEpoch());
            stage.allEndsWell();
        }
    }

    /// ZOOKEEPER-3911, I-DURABLE: all servers lose power at the moment when the leader starts to serve. The
    /// others restart without that leader, and have all txns that it could have exposed.
    @Test
    void followersHoldTheHistoryByTheTimeTheLeaderServes() {
        for (long seed = 1; seed <= 5; seed++) {
            Stage stage = Stage.of(3, seed).startAll();
            int stale = stage.followers()[0];
            int full = stage.followers()[1];
            int old = stage.leader();
            Guest guest = stage.guest(old);
            stage.crash(stale);
            guest.create("/a");
            guest.create("/b");
            stage.crash(old, full);

            stage.launch(stale, full);
            stage.awaitLeader(full);
            stage.crashAll();
            stage.start(stale, old);
            stage.allEndsWell();
            stage.allHave("/a", "/b");
        }
    }

    /// ZOOKEEPER-3104 and 3589, I-INITIAL-HISTORY: writes continue while a learner receives a snapshot.
    @Test
    void writesDuringASnapshotReachTheLearnerOnce() {
        Stage stage = Stage.of(3).startAll();
        int leader = stage.leader();
        int blank = stage.followers()[0];
        Guest guest = stage.guest(leader);
        guest.create("/before");
        stage.crash(blank);
        stage.fate().wipe(blank);
        stage.fate().slowDown(leader, blank, 50);
        stage.fate().slowDisk(blank, 20);

        stage.launch(blank);
        for (int i = 0; !stage.isServing(blank); i++) {
            guest.create("/during" + i);
        }
        stage.crash(leader);
        stage.awaitServing(stage.others(leader));
        stage.allEndsWell();
        stage.allHave("/before", "/during0");
    }
}
