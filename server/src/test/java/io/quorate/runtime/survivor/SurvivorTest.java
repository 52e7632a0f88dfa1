package io.quorate.runtime.survivor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import io.quorate.runtime.disk.RosterFile;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveryMarker;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A recovery on the files of one server, with crashes and damage.
final class SurvivorTest {
    private static final Path DATA = Path.of("/data");
    private static final Path LOG = Path.of("/log");
    private static final Path SNAPSHOTS = DATA.resolve("version-2");
    private static final Path LOGS = LOG.resolve("version-2");
    private static final StorageSettings SETTINGS =
            new StorageSettings(0, 0, true, 100, 1 << 12, true, true, false, SnapshotForm.PLAIN);
    private static final ServerId SELF = new ServerId(2);
    private static final long EPOCH = 100_200;
    private static final Lineage LOST = Lineage.shared(77);
    private static final Zxid LAST = Zxid.of(1, 30);

    private FaultyDisk disk = new FaultyDisk();

    /// Three log files of ten txns each, and a snapshot after the first.
    @BeforeEach
    void writeHistory() {
        try (DataDirectory files = DataDirectory.open(disk, DATA, LOG, SETTINGS)) {
            Tree tree = StorageWork.recover(files).tree();
            files.epochs().save(3, 1);
            new RosterFile(files.rosterFile()).write(Roster.of(LOST));
            for (int counter = 1; counter <= LAST.counter(); counter++) {
                Txn txn = counter == 1
                        ? new Txn.CreateSession(8000)
                        : new Txn.Create(OpCode.CREATE, "/" + counter, new byte[20], Acl.OPEN, counter == 2, -1, 0);
                var header = new TxnHeader(new SessionId(7), counter, Zxid.of(1, counter), counter * 1000L);
                tree = tree.apply(header, txn).tree();
                files.log().append(TxnCodec.toLogged(header, txn, tree.digest()));
                if (counter % 10 == 0) {
                    files.log().flush();
                    files.log().roll();
                }
                if (counter == 10) {
                    files.writeSnapshot(tree);
                }
            }
        }
    }

    private Survivor open() {
        return Survivor.open(disk, DATA, LOG, SETTINGS, TtlForms.MARKED);
    }

    private void recover() {
        try (Survivor survivor = open()) {
            survivor.recover(
                    survivor.nextEpoch(SELF, 0), new Survivor.Ensemble(SELF, twoVoters(), 0, List.of()), 0, () -> {});
        }
    }

    private static EnsembleConfig twoVoters() {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (ServerId id : List.of(SELF, new ServerId(9))) {
            members.put(id, new Member(id, "zk" + id, 2888, 3888, Member.Role.PARTICIPANT, null));
        }
        return new EnsembleConfig(members, 0);
    }

    private Recovered start() {
        try (DataDirectory files = DataDirectory.open(disk, DATA, LOG, SETTINGS)) {
            new RecoveryMarker(disk, SNAPSHOTS).checkAbsent();
            return StorageWork.recover(files);
        }
    }

    private void damage(Path file) {
        byte[] content = disk.contentOf(file);
        content[content.length / 2 + 40] ^= 0x10;
        disk.put(file, content);
    }

    private void assertRecovered(long epoch) {
        Recovered started = start();
        assertThat(started.tree().zxid()).isEqualTo(Zxid.startOf(epoch));
        assertThat(started.acceptedEpoch()).isEqualTo(epoch);
        assertThat(started.currentEpoch()).isEqualTo(epoch);
        Lineage lineage = started.roster().lineage();
        assertThat(lineage.origin()).isEqualTo(Lineage.Origin.RECOVERY);
        assertThat(lineage.recoveredEpoch()).isEqualTo(epoch);
        assertThat(lineage.replaces(LOST, 1)).isTrue();
        assertThat(started.rejoin()).isEqualTo(Rejoin.NONE);
        assertThat(started.tree().sessionCount()).isZero();
        assertThat(started.tree().find("/2")).isNull();
        assertThat(started.tree().find("/3")).isNotNull();
    }

    @Test
    void theWholeLogBecomesTheStartOfANewHistoryAndTheOldFilesStay() throws IOException {
        try (Survivor survivor = open()) {
            assertThat(survivor.history().tree().zxid()).isEqualTo(LAST);
            assertThat(survivor.history().lastChange()).isEqualTo(Instant.ofEpochSecond(30));
            assertThat(survivor.mayVote()).isTrue();
        }
        recover();
        assertRecovered(EPOCH);
        assertThat(start().tree().find("/30")).isNotNull();

        String prefix = Survivor.keptPrefix(EPOCH);
        FaultyDisk old = new FaultyDisk();
        for (Path directory : Set.of(SNAPSHOTS, LOGS)) {
            for (String name : disk.list(directory)) {
                if (name.startsWith(prefix)) {
                    old.put(
                            directory.resolve(name.substring(prefix.length())),
                            disk.contentOf(directory.resolve(name)));
                }
            }
        }
        disk = old;
        assertThat(start().tree().zxid()).isEqualTo(LAST);
        assertThat(start().acceptedEpoch()).isEqualTo(3);
    }

    @Test
    void aSecondRecoveryIsAboveTheFirstAndRemovesTheRejoinMarker() {
        recover();
        try (DataDirectory files = DataDirectory.open(disk, DATA, LOG, SETTINGS)) {
            files.saveRejoin(RejoinMarker.SUPERSEDED);
        }
        try (Survivor survivor = open()) {
            assertThat(survivor.mayVote()).isFalse();
            assertThat(survivor.nextEpoch(SELF, 460_000)).isEqualTo(600_200);
        }
        recover();
        assertRecovered(200_200);
    }

    @Test
    void afterACrashAtAnyStepTheOldStateStartsOrARepetitionCompletes() {
        FaultyDisk before = disk.copy();
        long began = disk.operations();
        recover();
        long steps = disk.operations() - began;
        var random = new SplittableRandom(1);
        for (long step = 1; step <= steps; step++) {
            for (FaultyDisk.Unsynced unsynced : FaultyDisk.Unsynced.values()) {
                disk = before.copy();
                disk.losePowerDuringOperation(step);
                assertThatThrownBy(this::recover).isInstanceOf(FaultyDisk.PowerLost.class);
                disk.crash(random, unsynced);
                if (disk.exists(SNAPSHOTS.resolve(RecoveryMarker.NAME))) {
                    assertThatThrownBy(this::start).hasMessageContaining("run it again");
                    recover();
                } else if (start().tree().zxid().equals(LAST)) {
                    assertThat(start().acceptedEpoch()).isEqualTo(3);
                    recover();
                }
                assertRecovered(EPOCH);
                assertThat(start().tree().find("/30")).isNotNull();
            }
        }
    }

    @Test
    void aDamagedLogIsCutOffAtTheDamage() {
        damage(LOGS.resolve("log.10000000b"));
        disk.put(SNAPSHOTS.resolve("acceptedEpoch"), new byte[] {'x'});
        try (Survivor survivor = open()) {
            assertThat(survivor.history().tree().zxid()).isBetween(Zxid.of(1, 11), Zxid.of(1, 19));
            assertThat(String.join("\n", survivor.history().damage()))
                    .contains(
                            "log.10000000b is damaged",
                            "log.10000000b has later txns, at least up to 0x100000014",
                            "log.100000015 has later txns, at least up to " + LAST);
            assertThat(survivor.mayVote()).isFalse();
        }
        recover();
        assertRecovered(EPOCH);
        assertThat(start().tree().find("/11")).isNotNull();
        assertThat(start().tree().find("/21")).isNull();
    }

    @Test
    void damagedSnapshotsCutNothingOffIfTheLogIsComplete() {
        damage(SNAPSHOTS.resolve("snapshot.10000000a"));
        damage(SNAPSHOTS.resolve("snapshot.0"));
        try (Survivor survivor = open()) {
            assertThat(survivor.history().tree().zxid()).isEqualTo(LAST);
            assertThat(survivor.history().damage()).hasSize(1);
            assertThat(survivor.mayVote()).as("a server does not start on it").isFalse();
        }
    }

    @Test
    void aLogWithoutItsBeginningAndWithoutASnapshotGivesNoData() throws IOException {
        damage(SNAPSHOTS.resolve("snapshot.10000000a"));
        disk.delete(SNAPSHOTS.resolve("snapshot.0"));
        disk.delete(LOGS.resolve("log.100000001"));
        try (Survivor survivor = open()) {
            assertThat(survivor.history().tree().zxid()).isEqualTo(Zxid.ZERO);
            assertThat(survivor.history().damage()).singleElement().asString().contains("no readable snapshot");
        }
    }

    @Test
    void aRecordAboveTheSizeLimitIsNotCutOff() {
        var small = new StorageSettings(0, 0, true, 100, 60, true, true, false, SnapshotForm.PLAIN);
        assertThatThrownBy(() -> Survivor.open(disk, DATA, LOG, small, TtlForms.MARKED))
                .hasMessageContaining("jute.maxbuffer");
    }
}
