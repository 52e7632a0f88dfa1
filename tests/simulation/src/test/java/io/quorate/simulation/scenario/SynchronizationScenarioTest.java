package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.StoredStat;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A lagging server gets exactly the leader's history.
final class SynchronizationScenarioTest {
    /// I-DURABLE: a follower does not apply a txn that it cannot log, even if the txn is committed.
    @Test
    void aFollowerWhoseDiskFailsNeverGetsAheadOfIt() {
        Scenario scenario = Scenario.of(3).startAll();
        int victim = scenario.followers()[0];
        ScriptedClient client = scenario.client(scenario.leader());
        client.create("/before");
        scenario.faults().failDisk(victim, 1);

        client.create("/z1");
        client.create("/z2");
        scenario.awaitDown(victim);
        scenario.faults().repairDisk(victim);
        scenario.start(victim);
        client.create("/z3");

        scenario.restart(victim);
        scenario.assertConvergesWith("/before", "/z1", "/z2", "/z3");
    }

    /// I-NO-APPLY-AHEAD: the commit arrives long before the flush ends. The server does not report that txn as its own.
    @Test
    void aFollowerWithASlowDiskFetchesAgainWhatItHadApplied() {
        Scenario scenario = Scenario.of(3).startAll();
        int victim = scenario.followers()[0];
        ScriptedClient client = scenario.client(scenario.leader());
        scenario.faults().slowDisk(victim, 1000);

        client.create("/committed");
        scenario.passMillis(100);
        assertThat(scenario.tree(victim).find("/committed")).isNotNull();
        assertThat(scenario.disk(victim).tree().find("/committed")).isNull();

        scenario.restart(victim);
        scenario.assertConvergesWith("/committed");
    }

    /// I-LOG-CONTIGUOUS: proposals follow a TRUNC, and the learner is killed right before or after NEWLEADER.
    /// Each received txn is in both the log and the tree, or in neither.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLearnerLogsTheProposalsAfterATrunc(boolean newLeaderIsHeard) {
        Scenario scenario = Scenario.of(3).startAll();
        int cut = scenario.leader();
        ScriptedClient client = scenario.crashWithOrphan(cut);
        int[] others = scenario.others(cut);
        int leader = scenario.awaitLeader(others);
        int witness = scenario.others(cut, leader)[0];
        client.connectTo(leader);

        // No ACK reaches the leader, so the next proposals stay uncommitted.
        scenario.faults().cut(witness, leader);
        client.createAsync("/y1");
        client.createAsync("/y2");
        scenario.launch(cut);
        if (newLeaderIsHeard) {
            scenario.killAfter(cut, Match.receives(PeerMessage.NewLeader.class));
        } else {
            scenario.killBefore(cut, Match.receives(PeerMessage.NewLeader.class));
        }
        scenario.until("server " + cut + " follows", () -> scenario.isUp(cut));
        scenario.awaitDown(cut);
        assertThat(scenario.syncModeOf(cut)).isEqualTo("trunc");

        scenario.heal();
        scenario.crash(leader);
        scenario.start(cut, witness);
        scenario.crash(cut);
        scenario.assertConvergesWith("/common");
        scenario.assertNoneHas("/orphan");
    }

    /// I-NO-APPLY-AHEAD: committed txns follow a TRUNC, and the link breaks before NEWLEADER. The learner keeps
    /// running, and reports to the next leader only the txns in its log.
    @Test
    void txnsAfterATruncAreLoggedBeforeTheyAreReported() {
        Scenario scenario = Scenario.of(5).startAll();
        int cut = scenario.leader();
        ScriptedClient client = scenario.crashWithOrphan(cut);
        int leader = scenario.awaitLeader(scenario.others(cut));
        client.connectTo(leader);

        // The followers' ACKs commit these txns. The slow leader has not applied them, so they follow the
        // TRUNC.
        scenario.faults().slowDisk(leader, 30_000);
        client.createAsync("/y1");
        client.createAsync("/y2");
        scenario.passMillis(100);
        int[] commits = {0};
        scenario.drop(cut, what -> {
            commits[0] += Match.receives(PeerMessage.Commit.class).test(what) ? 1 : 0;
            return Match.receives(PeerMessage.NewLeader.class).test(what);
        });
        scenario.launch(cut);
        scenario.until("the server receives the commits after the TRUNC", () -> commits[0] >= 2);
        assertThat(scenario.syncModeOf(cut)).isEqualTo("trunc");
        scenario.passMillis(50);
        scenario.faults().breakLinks(cut, leader, 0);
        scenario.crash(leader);
        scenario.clearRules();

        scenario.awaitServing(scenario.others(leader));
        scenario.client(scenario.awaitLeader(scenario.others(leader))).create("/z");
        scenario.restart(cut);
        scenario.assertConvergesWith("/common", "/y1", "/y2", "/z");
        scenario.assertNoneHas("/orphan");
    }

    /// I-DURABLE, I-PREFIX: a snapshot from the leader replaces a log with an uncommitted txn. That txn is gone
    /// permanently, and later learners get no history with a gap. A SNAP is needed because the leader has no
    /// txn of that epoch to truncate to.
    @Test
    void aSnapRemovesAnUncommittedTxnPermanently() {
        Scenario scenario = Scenario.of(5).start(3, 4, 5, 1, 2);
        int first = scenario.leader();
        ScriptedClient client = scenario.client(first);
        client.create("/x");
        int away = scenario.followers()[0];
        scenario.crash(away);
        scenario.crash(first);
        int orphaned = scenario.awaitLeader(scenario.others(first, away));
        scenario.start(first);
        client.connectTo(orphaned);
        assertUncommittedTxnIsRemoved(scenario, client, orphaned, away, "snap");
    }

    /// The same with a TRUNC: the leader has the txn right before the uncommitted one.
    @Test
    void aTruncRemovesAnUncommittedTxnPermanently() {
        Scenario scenario = Scenario.of(5).start(3, 4, 5, 1, 2);
        int orphaned = scenario.leader();
        ScriptedClient client = scenario.client(orphaned);
        client.create("/x");
        int away = scenario.followers()[0];
        scenario.crash(away);
        assertUncommittedTxnIsRemoved(scenario, client, orphaned, away, "trunc");
    }

    private static void assertUncommittedTxnIsRemoved(
            Scenario scenario, ScriptedClient client, int orphaned, int away, String how) {
        scenario.logsAloneAndCrashes(orphaned, client, "/orphan");
        int[] rest = scenario.others(orphaned, away);
        ScriptedClient next = scenario.client(scenario.awaitLeader(rest));
        next.create("/y1");
        next.create("/y2");
        next.create("/y3");
        scenario.start(orphaned);
        assertThat(scenario.syncModeOf(orphaned)).isEqualTo(how);
        assertThat(DiskCopy.copyOf(scenario, orphaned).containsText("/orphan")).isFalse();

        scenario.crashAll();
        scenario.start(orphaned, rest[0], rest[1]);
        assertThat(scenario.leader()).isEqualTo(orphaned);
        scenario.start(away);

        scenario.assertConvergesWith("/x", "/y1", "/y2", "/y3");
        scenario.assertNoneHas("/orphan");
    }

    /// ZOOKEEPER-2845, I-PREFIX: a leader logs a txn, loses its quorum, and follows a leader that lacks the
    /// txn. The txn is in its log but not in its tree, so the log must be truncated.
    @Test
    void aLeaderThatLosesItsQuorumGivesUpWhatItLoggedAlone() {
        Scenario scenario = Scenario.of(3).startAll();
        int old = scenario.leader();
        ScriptedClient client = scenario.client(old);
        client.create("/common");
        scenario.isolate(old);
        client.createAsync("/orphan");
        scenario.awaitLooking(old);
        assertThat(scenario.diskHas(old, "/orphan")).isTrue();

        scenario.awaitLeader(scenario.others(old));
        scenario.heal();
        scenario.awaitServing(old);
        assertThat(scenario.diskHas(old, "/orphan")).isFalse();

        scenario.restart(old);
        scenario.assertConvergesWith("/common");
        scenario.assertNoneHas("/orphan");
    }

    /// ZOOKEEPER-3642, I-DURABLE: a snapshot arrives, but NEWLEADER does not. The server reports to the next
    /// leader only what is on its disk.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotWithoutNewleaderCountsOnlyIfItIsOnDisk(boolean installed) {
        Scenario scenario = Scenario.of(3, 1000, 2).startAll();
        int behind = scenario.followers()[0];
        int leader = scenario.fallBehind(behind);
        int other = scenario.others(behind, leader)[0];

        scenario.drop(behind, Match.receives(PeerMessage.NewLeader.class));
        Match.Latch arrival = scenario.watch(
                behind,
                installed ? Match.handles(Event.SnapshotInstalled.class) : Match.handles(Event.SnapshotReceived.class));
        scenario.launch(behind);
        scenario.until("the snapshot has arrived", arrival::hasMatched);
        assertThat(scenario.syncModeOf(behind)).isEqualTo("snap");
        scenario.faults().breakLinks(behind, leader, 0);
        scenario.clearRules();

        scenario.crash(leader);
        scenario.awaitServing(behind, other);
        scenario.client(other).create("/c");
        scenario.restart(behind);
        scenario.assertConvergesWith("/missed1", "/missed9", "/c");
    }

    /// ZOOKEEPER-4925 and 2418, I-LOG-CONTIGUOUS: a stale server receives a snapshot and becomes leader. There
    /// is a gap after the txns that it cached earlier, so another stale server must get a snapshot.
    @Test
    void aSnapshotClearsTheCachedTxns() {
        Scenario scenario = Scenario.of(5, 1000, 2).startAll();
        int stale = scenario.followers()[0];
        int caughtUp = scenario.followers()[3];
        int[] full = scenario.others(stale, caughtUp);
        scenario.client(scenario.leader()).create("/before");
        scenario.passMillis(500);
        scenario.crash(stale, caughtUp);
        ScriptedClient client = scenario.client(scenario.awaitLeader(full));
        for (int i = 1; i <= 9; i++) {
            client.create("/missed" + i);
        }
        scenario.restart(full);
        scenario.start(caughtUp);
        assertThat(scenario.syncModeOf(caughtUp)).isEqualTo("snap");
        scenario.client(scenario.awaitLeader(full)).create("/later");
        scenario.passMillis(500);

        // Of the up-to-date servers, only this one, which keeps running, and one with a lower id remain.
        scenario.crash(full);
        scenario.launch(full[0], stale);
        assertThat(scenario.awaitLeader(caughtUp, full[0])).isEqualTo(caughtUp);
        scenario.awaitServing(stale);
        assertThat(scenario.syncModeOf(stale)).isEqualTo("snap");
        scenario.assertConvergesWith("/before", "/missed1", "/missed9", "/later");
    }

    /// An old bug has left a server with a different tree at the same zxid. The server detects that from the
    /// next txn's digest, and replaces its state with a snapshot.
    @Test
    void aServerWhoseTreeDiffersAsksForASnapshot() {
        Scenario scenario = Scenario.unchecked(3);
        StoredStat stat = new StoredStat(1, 1, 0, 0, 0, 0, 0, 0, 1);
        scenario.beginWith(DiskCopy.stateWith("/same", stat));
        scenario.beginWith(1, DiskCopy.stateWith("/different", stat));
        scenario.startAll();
        assertThat(scenario.syncModeOf(1)).isEqualTo("diff");

        scenario.client(scenario.leader()).create("/a");
        scenario.until(
                "the server requests a snapshot", () -> scenario.syncModeOf(1).equals("snap"));
        scenario.assertConvergesWith("/same", "/a");
        scenario.assertNoneHas("/different");
        assertThat(DiskCopy.copyOf(scenario, 1).containsText("/different")).isFalse();
    }

    /// ZOOKEEPER-2872, 3911, 3023, 4646 and 4785, I-DURABLE, I-INITIAL-HISTORY: the power fails right after a
    /// learner acknowledges NEWLEADER. All that it received by DIFF or SNAP is on its disk.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAcknowledgedHistorySurvivesAPowerFailure(boolean bySnapshot) {
        for (long seed = 1; seed <= 5; seed++) {
            Scenario scenario = Scenario.of(3, seed).startAll();
            int learner = scenario.followers()[0];
            ScriptedClient client = scenario.client(scenario.leader());
            client.create("/a");
            scenario.crash(learner);
            if (bySnapshot) {
                scenario.faults().data().wipe(learner);
            }
            client.create("/b");
            client.create("/c");

            scenario.killAfter(learner, Match.sends(PeerMessage.Ack.class));
            scenario.launch(learner);
            scenario.until("server " + learner + " runs", () -> scenario.isUp(learner));
            scenario.awaitDown(learner);
            scenario.crash(learner);
            assertThat(scenario.diskHas(learner, "/b")).isTrue();
            assertThat(scenario.diskHas(learner, "/c")).isTrue();
            assertThat(scenario.disk(learner).currentEpoch())
                    .isEqualTo(scenario.disk(scenario.leader()).currentEpoch());
            scenario.assertConverges();
        }
    }

    /// ZOOKEEPER-3911, I-DURABLE: all servers lose power at the moment when the leader starts to serve. The
    /// others restart without that leader, and have all txns that it could have exposed.
    @Test
    void followersHoldTheHistoryByTheTimeTheLeaderServes() {
        for (long seed = 1; seed <= 5; seed++) {
            Scenario scenario = Scenario.of(3, seed).startAll();
            int stale = scenario.followers()[0];
            int full = scenario.followers()[1];
            int old = scenario.leader();
            ScriptedClient client = scenario.client(old);
            scenario.crash(stale);
            client.create("/a");
            client.create("/b");
            scenario.crash(old, full);

            scenario.launch(stale, full);
            scenario.awaitLeader(full);
            scenario.crashAll();
            scenario.start(stale, old);
            scenario.assertConvergesWith("/a", "/b");
        }
    }

    /// ZOOKEEPER-3104 and 3589, I-INITIAL-HISTORY: writes continue while a learner receives a snapshot.
    @Test
    void writesDuringASnapshotReachTheLearnerOnce() {
        Scenario scenario = Scenario.of(3).startAll();
        int leader = scenario.leader();
        int blank = scenario.followers()[0];
        ScriptedClient client = scenario.client(leader);
        client.create("/before");
        scenario.crash(blank);
        scenario.faults().data().wipe(blank);
        scenario.faults().slowDown(leader, blank, 50);
        scenario.faults().slowDisk(blank, 20);

        scenario.launch(blank);
        for (int i = 0; !scenario.isServing(blank); i++) {
            client.create("/during" + i);
        }
        scenario.crash(leader);
        scenario.awaitServing(scenario.others(leader));
        scenario.assertConvergesWith("/before", "/during0");
    }
}
