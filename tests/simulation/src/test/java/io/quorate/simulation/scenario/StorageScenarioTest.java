package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Recovered;
import io.quorate.storage.memory.DiskOperation;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Disk errors, power failures and corrupt files.
final class StorageScenarioTest {
    /// In a snapshot file: after the header of 16 bytes and the session count.
    private static final int FIRST_SESSION_OFFSET = 20;

    /// A copy of a follower's disk, with several log files and snapshots.
    private static DiskCopy usedDisk(int snapCount) {
        Scenario scenario = Scenario.of(3, snapCount, 500).startAll();
        ScriptedClient client = scenario.client(scenario.leader());
        ScriptedClient owner = scenario.client(scenario.leader());
        owner.createEphemeral("/ephemeral");
        for (int i = 0; i < 12; i++) {
            client.create("/n" + i);
            scenario.passMillis(500);
        }
        owner.closeSession();
        for (int restart = 0; restart < 2; restart++) {
            int follower = scenario.followers()[0];
            scenario.restart(follower);
            client.create("/r" + restart);
        }
        int follower = scenario.followers()[0];
        scenario.assertConverges();
        return DiskCopy.copyOf(scenario, follower);
    }

    /// A start then needs every log file.
    private static DiskCopy diskWithFirstSnapshotOnly() {
        DiskCopy diskCopy = usedDisk(1000);
        diskCopy.snapshots().stream().skip(1).forEach(diskCopy::delete);
        return diskCopy;
    }

    /// I-DURABLE: the power fails right after the first txn of a new log file is acknowledged. The file's
    /// directory entry must be durable too.
    @Test
    void theFirstTxnOfANewLogFileSurvivesAPowerFailure() {
        for (long seed = 1; seed <= 6; seed++) {
            Scenario scenario = Scenario.of(3, 2, 500, seed).startAll();
            ScriptedClient client = scenario.client(scenario.leader());
            client.create("/a");
            client.create("/b");
            scenario.passMillis(1100);
            client.create("/first");
            scenario.crashAll();
            scenario.assertConvergesWith("/a", "/b", "/first");
        }
    }

    /// I-RECOVERY: a record in an older log file is corrupt. The server refuses to start instead of serving a
    /// state with a gap.
    @Test
    void aDamagedRecordInAnOldLogFileIsNotPassedOver() {
        DiskCopy diskCopy = diskWithFirstSnapshotOnly();
        List<Path> logs = diskCopy.logs();
        assertThat(logs).hasSizeGreaterThan(1);
        diskCopy.flipIn(logs.getFirst(), "/n5");
        diskCopy.refusesToStart(logs.getFirst().getFileName().toString());
    }

    /// How a snapshot is damaged.
    enum Damage {
        CUT,
        /// A bit is flipped in a session id.
        SESSION,
        ZNODE
    }

    /// ZOOKEEPER-3231: the newest snapshot is damaged. Recovery uses the previous snapshot and the log, and
    /// keeps nothing from the damaged one. A purge does not count it as retained.
    @ParameterizedTest
    @EnumSource
    void aDamagedSnapshotDoesNotCount(Damage damage) {
        DiskCopy diskCopy = usedDisk(4);
        Recovered before = diskCopy.recover();
        List<Path> snapshots = diskCopy.snapshots();
        assertThat(snapshots).hasSizeGreaterThan(2);
        Path newest = snapshots.getLast();
        switch (damage) {
            case CUT -> diskCopy.truncateTo(newest, diskCopy.content(newest).length / 2);
            case SESSION -> diskCopy.flipAt(newest, FIRST_SESSION_OFFSET);
            case ZNODE -> diskCopy.flipIn(newest, "/n0");
        }

        assertSameHistory(diskCopy.recover(), before);
        diskCopy.purge(1);
        assertThat(diskCopy.snapshots()).hasSizeGreaterThan(1);
        assertSameHistory(diskCopy.recover(), before);
    }

    /// Ignores `/zookeeper/config`, whose timestamps are local to a server.
    private static void assertSameHistory(Recovered one, Recovered other) {
        assertThat(one.tree().zxid()).isEqualTo(other.tree().zxid());
        assertThat(one.tree().digest()).isEqualTo(other.tree().digest());
        assertThat(one.tree().sessionCount()).isEqualTo(other.tree().sessionCount());
    }

    /// ZOOKEEPER-2325 and 3644: there are logs but no snapshot. A server refuses to start, unless
    /// `snapshot.trust.empty` is set; then it replays the logs.
    @Test
    void aLogWithoutASnapshotIsRefused() {
        DiskCopy diskCopy = diskWithFirstSnapshotOnly();
        Recovered before = diskCopy.recover();
        diskCopy.snapshots().forEach(diskCopy::delete);
        diskCopy.refusesToStart("snapshot.trust.empty");
        assertThat(diskCopy.trustingLogs().recover().tree().contentEquals(before.tree()))
                .isTrue();
    }

    /// I-RECOVERY: a temporary epoch file is ignored, regardless of its content.
    @Test
    void aTemporaryEpochFileIsIgnored() {
        DiskCopy diskCopy = usedDisk(1000);
        Recovered before = diskCopy.recover();
        diskCopy.put(DiskCopy.epochFile("currentEpoch.tmp"), "9");
        diskCopy.put(DiskCopy.epochFile("acceptedEpoch.tmp"), "");
        Recovered after = diskCopy.recover();
        assertThat(after.currentEpoch()).isEqualTo(before.currentEpoch());
        assertThat(after.acceptedEpoch()).isEqualTo(before.acceptedEpoch());
    }

    /// ZOOKEEPER-1653, 2354 and 2307, I-EPOCH-PROMISE: epoch files are missing, too low or too high.
    /// currentEpoch may be lower than the last txn's epoch, as after a crash during synchronization.
    /// acceptedEpoch may not.
    @Test
    void epochFilesThatDoNotFitTheHistoryAreMendedOrRefused() {
        DiskCopy behind = usedDisk(1000);
        long epoch = behind.recover().currentEpoch();
        behind.put(DiskCopy.epochFile("currentEpoch"), "0");
        assertThat(behind.recover().currentEpoch()).isEqualTo(epoch);
        behind.delete(DiskCopy.epochFile("currentEpoch"));
        assertThat(behind.recover().currentEpoch()).isEqualTo(epoch);

        DiskCopy ahead = usedDisk(1000);
        ahead.put(DiskCopy.epochFile("acceptedEpoch"), "7");
        assertThat(ahead.recover().acceptedEpoch()).isEqualTo(7);
        ahead.put(DiskCopy.epochFile("currentEpoch"), "8");
        ahead.refusesToStart("acceptedEpoch");

        DiskCopy broken = usedDisk(1000);
        broken.put(DiskCopy.epochFile("acceptedEpoch"), "0");
        broken.put(DiskCopy.epochFile("currentEpoch"), "0");
        broken.refusesToStart("acceptedEpoch");
        broken.put(DiskCopy.epochFile("acceptedEpoch"), "");
        broken.refusesToStart("acceptedEpoch");
    }

    /// ZOOKEEPER-2332: the last log file was created, but is still empty.
    @Test
    void anEmptyLastLogFileDoesNotStopTheStart() {
        for (int bytes : new int[] {0, 7, 16, 4096}) {
            DiskCopy diskCopy = usedDisk(1000);
            Recovered before = diskCopy.recover();
            diskCopy.put(DiskCopy.logFile(before.tree().zxid().next().value()), new byte[bytes]);
            assertThat(diskCopy.recover().tree().contentEquals(before.tree()))
                    .as("%d bytes", bytes)
                    .isTrue();
        }
    }

    /// ZOOKEEPER-2249: txns that are larger than the log's preallocation step.
    @Test
    void aTxnMayBeLargerThanThePreallocation() {
        Scenario scenario = Scenario.of(3).startAll();
        ScriptedClient client = scenario.client(scenario.leader());
        client.create("/a");
        client.set("/a", "x".repeat(100_000));
        client.set("/a", "y".repeat(4096));
        client.create("/b");
        scenario.crashAll();
        scenario.assertConvergesWith("/b");
        assertThat(Objects.requireNonNull(scenario.tree(1).find("/a")).data()).hasSize(4096);
    }

    /// ZOOKEEPER-3701, I-PREFIX: the disk fails or is full during a truncation. The server exits instead of
    /// continuing with the untruncated log.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void aFailedTruncationStopsTheServer(int operation) {
        Scenario scenario = Scenario.of(3).startAll();
        int cut = scenario.leader();
        scenario.crashWithOrphan(cut);
        Match.Latch trunc = scenario.onFirst(cut, Match.receives(PeerMessage.Trunc.class), () -> {
            if (operation == 0) {
                scenario.faults().fillDisk(cut, 0);
            } else {
                scenario.faults().failDisk(cut, operation);
            }
        });
        scenario.launch(cut);
        scenario.until("server " + cut + " receives TRUNC", trunc::hasMatched);
        scenario.pass(5);
        if (scenario.isServing(cut)) {
            assertThat(scenario.diskHas(cut, "/orphan")).isFalse();
        }
        scenario.faults().repairDisk(cut);
        scenario.crash(cut);
        scenario.assertConverges();
        scenario.assertNoneHas("/orphan");
    }

    /// ZOOKEEPER-3701: only the truncation itself fails. All other disk operations work, so a server that
    /// ignored the error could continue.
    @Test
    void aServerDoesNotContinueWithAnUntruncatedLog() {
        Scenario scenario = Scenario.of(3).startAll();
        int cut = scenario.leader();
        scenario.crashWithOrphan(cut);
        scenario.onFirst(
                cut, Match.receives(PeerMessage.Trunc.class), () -> scenario.failDisk(cut, DiskOperation.RESIZE));
        scenario.launch(cut);
        scenario.until(
                "the server receives TRUNC", () -> scenario.syncModeOf(cut).equals("trunc"));
        scenario.awaitDown(cut);
        scenario.assertConverges();
        scenario.assertNoneHas("/orphan");
    }

    /// The disk becomes full while a txn, a snapshot, a new log file or an epoch is written. The server exits,
    /// and no acknowledged write is lost.
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 600, 3000, 5000, 9000})
    void aFullDiskEndsTheServerAndLosesNothing(long bytesLeft) {
        for (boolean leads : new boolean[] {false, true}) {
            Scenario scenario = Scenario.of(3, 2, 500, bytesLeft).startAll();
            int victim = leads ? scenario.leader() : scenario.followers()[0];
            ScriptedClient client = scenario.client(scenario.followers()[1]);
            client.create("/before");
            scenario.faults().fillDisk(victim, bytesLeft);
            for (int i = 0; i < 200 && scenario.isUp(victim) && client.isConnected(); i++) {
                client.createAsync("/n" + i);
                scenario.passMillis(150);
            }
            scenario.awaitDown(victim);
            scenario.client(scenario.awaitLeader(scenario.others(victim))).create("/meanwhile");
            scenario.launch(victim);
            scenario.pass(10);
            scenario.faults().repairDisk(victim);
            scenario.assertConvergesWith("/before", "/meanwhile");
        }
    }

    /// A disk error in each append, sync, rename and directory sync, during snapshots and the start of an
    /// epoch. The server exits, and no acknowledged write is lost.
    @Test
    void anErrorInAnyDiskOperationIsSurvivedByARestart() {
        for (int operation = 1; operation <= 30; operation++) {
            Scenario scenario = Scenario.of(3, 2, 500, operation).startAll();
            int victim = scenario.followers()[0];
            ScriptedClient client = scenario.client(scenario.leader());
            scenario.faults().failDisk(victim, operation);
            for (int i = 0; i < 4; i++) {
                client.create("/n" + i);
                scenario.passMillis(200);
            }
            scenario.crash(scenario.leader());
            scenario.pass(5);
            scenario.faults().repairDisk(victim);
            scenario.assertConvergesWith("/n0", "/n1", "/n2", "/n3");
        }
    }

    /// A power failure during each disk operation, which tears records, headers, snapshots and epoch files.
    @Test
    void theLossOfPowerInAnyDiskOperationIsSurvivedByARestart() {
        for (int operation = 1; operation <= 40; operation++) {
            Scenario scenario = Scenario.of(3, 2, 500, operation).startAll();
            int victim = operation % 2 == 0 ? scenario.leader() : scenario.followers()[0];
            ScriptedClient client = scenario.client(scenario.followers()[1]);
            scenario.faults().powerOffInOperation(victim, operation);
            ScriptedClient.Pending last = client.createAsync("/n0");
            for (int i = 1; i < 6 && client.isConnected(); i++) {
                last = client.createAsync("/n" + i);
                scenario.passMillis(150);
            }
            scenario.pass(8);
            boolean answered = last.isAnswered();
            scenario.crash(victim);
            scenario.assertConverges();
            if (answered) {
                scenario.assertAllHave("/n0");
            }
        }
    }

    /// Tests the simulation itself. Without this, a storm would expect convergence while a flush is still
    /// stalled.
    @Test
    void aRepairedDiskFinishesWhatASlowOneHadBegun() {
        Scenario scenario = Scenario.of(3).startAll();
        int follower = scenario.others(scenario.leader())[0];
        scenario.faults().slowDisk(follower, 1_000_000);
        scenario.client(scenario.leader()).create("/written");
        scenario.passMillis(1000);
        assertThat(scenario.diskHas(follower, "/written")).isFalse();
        scenario.faults().repairDisk(follower);
        scenario.passMillis(2000);
        assertThat(scenario.diskHas(follower, "/written")).isTrue();
    }

    /// ZOOKEEPER-4712 and 4541, I-PREFIX: a leader steps down while log writes are pending. Txns that reach the
    /// disk later are applied exactly once.
    @Test
    void pendingLogWritesBelongToTheHistory() {
        Scenario scenario = Scenario.of(3).startAll();
        int old = scenario.leader();
        ScriptedClient client = scenario.client(old);
        ScriptedClient owner = scenario.client(old);
        owner.createEphemeral("/ephemeral");
        scenario.faults().slowDisk(old, 20_000);
        client.createAsync("/slow1");
        owner.send(new Request.Bare(OpCode.CLOSE_SESSION));
        client.createAsync("/slow2");
        scenario.passMillis(50);
        scenario.isolate(old);
        scenario.awaitLeader(scenario.others(old));
        scenario.awaitLooking(old);
        assertThat(scenario.diskHas(old, "/slow1"))
                .as("the write is still pending")
                .isFalse();
        scenario.heal();
        scenario.faults().repairDisk(old);
        scenario.awaitServing(old);
        scenario.restart(old);
        scenario.assertConvergesWith("/slow1", "/slow2");
        scenario.assertNoneHas("/ephemeral");
    }

    /// ZOOKEEPER-4925 and 2418, I-LOG-CONTIGUOUS: a stale follower catches up and becomes leader. The history
    /// that it sends to another stale server has no gap, whether it comes from memory or from the log.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatHasJustCaughtUpSendsNoGap(boolean restarted) {
        Scenario scenario = Scenario.of(5, 1000, 500).startAll();
        int leader = scenario.leader();
        ScriptedClient client = scenario.client(leader);
        client.create("/before");
        // With equal histories, the higher id wins the election.
        int[] stale = {scenario.followers()[0], scenario.followers()[3]};
        scenario.crash(stale);
        for (int i = 0; i < 5; i++) {
            client.create("/n" + i);
        }
        scenario.start(stale[1]);
        assertThat(scenario.syncModeOf(stale[1])).isEqualTo("diff");
        client.create("/later");
        if (restarted) {
            scenario.restart(stale[1]);
        }
        // Of the up-to-date servers, only this one and one other restart.
        int[] full = scenario.others(stale[0], stale[1]);
        scenario.crash(full);
        scenario.launch(stale[1], full[0]);
        scenario.launch(stale[0]);
        assertThat(scenario.awaitLeader(stale[1], full[0])).isEqualTo(stale[1]);
        scenario.awaitServing(stale);
        scenario.assertConvergesWith("/before", "/n0", "/n4", "/later");
    }
}
