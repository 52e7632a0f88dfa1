package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.Lineage.Origin;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.ProgressFile;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the directories of release 0.6.0. Each migration is also interrupted at each of its disk operations.
final class ForkFileTest {
    private static final Path DATA = Path.of("/data");
    private static final Path FILES = DATA.resolve("version-2");
    private static final StorageSettings SETTINGS =
            new StorageSettings(0, 0, true, 100, 1 << 12, true, true, false, SnapshotForm.PLAIN);
    private static final ServerId SELF = new ServerId(1);
    private static final long ID = 1_790_000_000_000L;
    private static final long NAME = -77;
    private static final long RECOVERED = 100_100;
    private static final Zxid BASE = Zxid.of(3, 1);
    private static final Lineage ENSEMBLE = Lineage.shared(ID).withZooKeeper();

    /// The flags of a fork.
    enum State {
        OWNER("true", "true", "true"),
        LEARNER("false", "false", "true"),
        OUTVOTED("false", "true", "true"),
        ENDED("true", "true", "false");

        private final String lines;

        State(String hasBase, String written, String open) {
            lines = "hasBase %s\nwritten %s\nopen %s\n".formatted(hasBase, written, open);
        }
    }

    private FaultyDisk disk = new FaultyDisk();

    /// A member with one txn in epoch 3.
    @BeforeEach
    void writeHistory() {
        change(files -> {
            files.epochs().save(3, 3);
            var header = new TxnHeader(new SessionId(7), 1, BASE, 1000);
            Txn txn = new Txn.Create(OpCode.CREATE, "/kept", null, Acl.OPEN, false, -1, 0);
            files.log().append(TxnCodec.toLogged(header, txn, null));
            files.log().flush();
        });
        putRoster(0, ID);
    }

    private void change(Consumer<DataDirectory> step) {
        disk.restartProcess();
        try (DataDirectory files = DataDirectory.open(disk, DATA, DATA, SETTINGS)) {
            var _ = files.load(new TreeRecovery(TtlForms.MARKED));
            step.accept(files);
        }
    }

    private void setEpoch(long epoch) {
        change(files -> files.epochs().save(epoch, epoch));
    }

    private void put(String name, String lines) {
        CRC32 checksum = new CRC32();
        checksum.update(lines.getBytes(StandardCharsets.US_ASCII));
        disk.put(
                FILES.resolve(name),
                "%s%08x\n".formatted(lines, checksum.getValue()).getBytes(StandardCharsets.US_ASCII));
    }

    private void putRoster(long recoveredEpoch, long id) {
        put("roster", """
                recoveredEpoch %d
                birth %d
                member 1
                member 2
                memoryLimit 1 4096
                lastBackup 5
                joined 6
                """.formatted(recoveredEpoch, id));
    }

    private void putFork(String kind, long firstEpoch, long lastEpoch, State state) {
        put("fork", """
                name %d
                kind %s
                firstEpoch %d
                lastEpoch %d
                baseEpoch 3
                baseZxid %d
                %slastWrite 0
                """.formatted(NAME, kind, firstEpoch, lastEpoch, BASE.value(), state.lines));
    }

    private void putStandaloneMark(long epoch) {
        var progress = new Progress(Map.of(SELF, Progress.Mark.ofStandalone(epoch)), List.of());
        disk.put(FILES.resolve("progress"), ProgressFile.contentOf(progress));
    }

    private Recovered start() {
        disk.restartProcess();
        return load();
    }

    private Recovered load() {
        new RecoveryMarker(disk, FILES).checkAbsent();
        return StorageWork.recover(DataDirectory.open(disk, DATA, DATA, SETTINGS), true);
    }

    /// Runs `step` with a power failure at each operation, and then `check`. Leaves the disk as the whole step does.
    private void interrupt(Runnable step, Runnable check) {
        FaultyDisk before = disk.copy();
        FaultyDisk done = before.copy();
        disk = done;
        disk.restartProcess();
        long began = disk.operations();
        step.run();
        long operations = disk.operations() - began;
        var random = new SplittableRandom(1);
        for (long operation = 1; operation <= operations; operation++) {
            for (FaultyDisk.Unsynced unsynced : FaultyDisk.Unsynced.values()) {
                disk = before.copy();
                disk.restartProcess();
                disk.losePowerDuringOperation(operation);
                assertThatThrownBy(step::run).isInstanceOf(FaultyDisk.PowerLost.class);
                disk.crash(random, unsynced);
                check.run();
            }
        }
        disk = done;
    }

    private Lineage migrate() {
        FaultyDisk before = disk.copy();
        Roster roster = start().roster();
        disk = before;
        Runnable check = () -> {
            assertThat(start().roster()).isEqualTo(roster);
            assertThat(disk.exists(FILES.resolve("fork"))).isFalse();
        };
        interrupt(this::load, check);
        check.run();
        return roster.lineage();
    }

    private void recover() {
        SortedMap<ServerId, Member> members = new TreeMap<>();
        for (ServerId id : List.of(SELF, new ServerId(2))) {
            members.put(id, new Member(id, "zk" + id, 2888, 3888, Member.Role.PARTICIPANT, null));
        }
        var ensemble = new Survivor.Ensemble(SELF, new EnsembleConfig(members, 0), 0, List.of());
        Survivor survivor = Survivor.open(disk, DATA, DATA, SETTINGS, TtlForms.MARKED);
        survivor.recover(survivor.nextEpoch(SELF, 0), ensemble, 0, () -> {});
    }

    private static void assertIsRecovery(Lineage lineage) {
        assertThat(lineage.origin()).isEqualTo(Origin.RECOVERY);
        assertThat(lineage.id()).isNotEqualTo(ID);
        assertThat(lineage.replaces(ENSEMBLE, 3)).isTrue();
    }

    @Test
    void aMemberKeepsItsIdAndTheRestOfItsRoster() {
        migrate();

        assertThat(start().roster()).isEqualTo(new Roster(ENSEMBLE, Map.of(SELF, 4096L), 5, 6));
        assertThat(start().tree().find("/kept")).isNotNull();
        assertThat(start().mayVote()).isTrue();
    }

    /// Release 0.6.0 saves a fork before its epochs, and a crash may keep it from saving the end.
    @ParameterizedTest
    @CsvSource({"ALONE, 5, ENDED", "RESTORE, 5, ENDED", "ALONE, 6, OWNER", "ALONE, 3, OWNER"})
    void aForkThatHasEndedOrNotBegunChangesNothing(String kind, long epoch, State state) {
        setEpoch(epoch);
        putFork(kind, 4, 5, state);

        assertThat(migrate()).isEqualTo(ENSEMBLE);
    }

    @ParameterizedTest
    @CsvSource({"OWNER, ONLY_VOTER", "LEARNER, SHARED", "OUTVOTED, APART"})
    void allServersOfAForkGetOneNewId(State state, Origin origin) {
        setEpoch(5);
        putFork("ALONE", 4, 5, state);

        Lineage lineage = migrate();

        assertThat(lineage.id()).isEqualTo(Lineage.idFrom(NAME));
        assertThat(lineage.origin()).isEqualTo(origin);
        assertThat(lineage.aloneEpoch()).isEqualTo(5);
        assertThat(lineage.replaces(ENSEMBLE, 3)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"OWNER, ONLY_VOTER", "LEARNER, SHARED"})
    void anEnsembleThatBeganWithOneVoterKeepsItsId(State state, Origin origin) {
        putFork("ALONE", 1, 3, state);

        assertThat(migrate()).extracting(Lineage::id, Lineage::origin).containsExactly(ID, origin);
    }

    @Test
    void aRestoreGetsTheIdThatThisReleaseGivesTheSameBackup() throws IOException {
        setEpoch(1000);
        disk.deleteDurably(FILES.resolve("roster"));
        putFork("RESTORE", 1000, 1000, State.LEARNER);

        assertThat(migrate()).isEqualTo(Lineage.begin(Origin.RESTORE, 1000, NAME));
    }

    @Test
    void aRestoreWithWritesDiffersFromItsBackup() {
        setEpoch(1001);
        putFork("RESTORE", 1000, 1001, State.OUTVOTED);

        Lineage lineage = migrate();

        assertThat(lineage.isNew()).isTrue();
        assertThat(lineage.id()).isNotIn(ID, Lineage.idFrom(NAME));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aStandaloneServerIsRecognized(long firstEpoch) {
        putFork("ALONE", firstEpoch, 3, State.OWNER);
        putStandaloneMark(3);

        assertThat(migrate().origin()).isEqualTo(Origin.STANDALONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"EMPTY", "OUTDATED"})
    void aHealingServerStaysWithoutAVote(RejoinMarker marker) {
        change(files -> files.saveRejoin(marker));

        assertThat(migrate()).isEqualTo(ENSEMBLE);
        assertThat(start().rejoin()).isEqualTo(Rejoin.valueOf(marker.name()));
    }

    /// With the ensemble's id, no alarm would tell that its own writes are lost.
    @Test
    void damagedFilesOfAForkAreNotTakenForTheEnsembles() {
        setEpoch(5);
        putFork("ALONE", 4, 5, State.OWNER);
        disk.put(FILES.resolve("currentEpoch"), new byte[] {'x'});

        assertThat(migrate().id()).isEqualTo(Lineage.idFrom(NAME));
        assertThat(start().rejoin()).isEqualTo(Rejoin.DAMAGED);
    }

    @Test
    void aDamagedForkCountsAsNone() {
        disk.put(FILES.resolve("fork"), new byte[] {'x'});

        assertThat(migrate()).isEqualTo(ENSEMBLE);
    }

    @Test
    void aRecoveredServerThatHasNotStartedReplacesTheLostOnes() {
        setEpoch(RECOVERED);
        putRoster(RECOVERED, ID);
        putFork("RECOVERY", RECOVERED, RECOVERED, State.OWNER);

        Lineage lineage = migrate();

        assertIsRecovery(lineage);
        assertThat(lineage.continues(ENSEMBLE, BASE)).isTrue();
        assertThat(lineage.ancestry().seenEpoch()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"LEARNER", "ENDED"})
    void aServerThatHasJoinedARecoveryReplacesTheLostOnes(State state) {
        setEpoch(RECOVERED + 1);
        putRoster(RECOVERED, ID);
        putFork("RECOVERY", RECOVERED, RECOVERED + 1, state);

        Lineage lineage = migrate();

        assertThat(lineage.isNew()).isFalse();
        assertThat(lineage.id()).isEqualTo(state == State.ENDED ? ID : Lineage.idFrom(NAME));
        assertThat(lineage.replaces(ENSEMBLE, 3)).isTrue();
        assertThat(lineage.continues(ENSEMBLE, BASE)).isTrue();
    }

    @Test
    void aLostServerThatHasOnlyHeardOfARecoveryHasNoPartInIt() {
        putRoster(RECOVERED, ID);
        change(files -> files.saveRejoin(RejoinMarker.SUPERSEDED));

        assertThat(migrate()).isEqualTo(ENSEMBLE);
        assertThat(start().rejoin()).isEqualTo(Rejoin.SUPERSEDED);
    }

    /// Release 0.6.0 writes the marker, the fork, acceptedEpoch, the snapshot, currentEpoch and the roster.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void anInterruptedRecoveryIsCompleted(int steps) throws IOException {
        Tree recovered = Tree.initial().withZxid(Zxid.startOf(RECOVERED));
        List<Runnable> afterMarker = List.of(
                () -> putFork("RECOVERY", RECOVERED, RECOVERED, State.OWNER),
                () -> change(files -> files.epochs().save(RECOVERED, 3)),
                () -> change(files -> files.replaceState(recovered)),
                () -> setEpoch(RECOVERED),
                () -> putRoster(RECOVERED, ID));
        afterMarker.subList(0, steps - 1).forEach(Runnable::run);
        new RecoveryMarker(disk, FILES).write(RECOVERED);
        assertThatThrownBy(this::start).hasMessageContaining("run it again");

        assertThat(recoverWithInterruptions().continues(ENSEMBLE, BASE)).isTrue();
    }

    @Test
    void aForkIsRecoveredWithoutAStartOfThisRelease() {
        setEpoch(5);
        putFork("ALONE", 4, 5, State.OWNER);

        assertThat(recoverWithInterruptions().ids()).contains(Lineage.idFrom(NAME));
    }

    private Lineage recoverWithInterruptions() {
        interrupt(this::recover, () -> {
            disk.restartProcess();
            recover();
            assertIsRecovery(start().roster().lineage());
        });
        Lineage lineage = start().roster().lineage();
        assertIsRecovery(lineage);
        return lineage;
    }

    // ---- back to release 0.6.0, and forward again

    @Test
    void theLastReleaseFindsItsLinesInTheRoster() {
        setEpoch(RECOVERED + 1);
        putRoster(RECOVERED, ID);
        Lineage lineage = migrate();
        assertThat(new String(disk.contentOf(FILES.resolve("roster")), StandardCharsets.US_ASCII).lines())
                .contains("recoveredEpoch " + RECOVERED, "birth " + ID, "joined 6");

        putRoster(RECOVERED, ID);

        assertThat(migrate()).isEqualTo(lineage);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForkThatTheLastReleaseBeginsLaterGetsANewId(boolean isRosterRewritten) {
        migrate();
        setEpoch(4);
        putFork("ALONE", 4, 4, State.OWNER);
        if (isRosterRewritten) {
            putRoster(0, ID);
        }

        assertThat(migrate())
                .extracting(Lineage::origin, Lineage::ids)
                .containsExactly(Origin.ONLY_VOTER, List.of(Lineage.idFrom(NAME), ID));
    }

    @Test
    void aStandaloneRunOfTheLastReleaseIsNoticed() {
        migrate();
        setEpoch(4);
        putFork("ALONE", 4, 4, State.OWNER);
        putStandaloneMark(4);

        assertThat(migrate().origin()).isEqualTo(Origin.STANDALONE);
    }

    @Test
    void aMigratedForkKeepsItsNewIdWhenTheLastReleaseRewritesTheRoster() {
        setEpoch(5);
        putFork("ALONE", 4, 5, State.OWNER);
        long id = migrate().id();

        putRoster(0, id);

        assertThat(migrate().id()).isEqualTo(id);
    }
}
