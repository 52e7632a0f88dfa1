package io.quorate.storage.directory;

import static io.quorate.storage.directory.TestTrees.treeUpTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Roster;
import io.quorate.runtime.disk.StorageWork;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.inspection.Inspection;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.storage.memory.FaultyDisk.Unsynced;
import io.quorate.storage.snapshot.SnapshotForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The disk of a server that may heal from its peers. It has a separate `dataLogDir`, two snapshots and two logs.
class SetAsideTest {
    private static final Path DATA = Path.of("/data/version-2");
    private static final Path LOGS = Path.of("/logs/version-2");
    private static final Path NEWEST_LOG = LOGS.resolve("log.100000004");
    private static final Roster ROSTER = new Roster(
            new Lineage(
                    1234, Lineage.Origin.RECOVERY, 8, true, new Lineage.Ancestry(List.of(5L, 0L), Zxid.of(1, 2), 7, 3)),
            Map.of(new ServerId(3), 1L << 33),
            0,
            0);

    private FaultyDisk disk = new FaultyDisk();
    private StorageSettings settings = MemoryDirectory.settings(true, false);

    SetAsideTest() {
        run(
                new Effect.SaveEpochs(2, 1),
                new Effect.SaveRoster(ROSTER),
                append(1),
                append(2),
                append(3),
                new Effect.TakeSnapshot(treeUpTo(3)),
                append(4),
                append(5),
                append(6));
    }

    @Test
    void damagedFilesStayUntouchedUntilALeaderAdmitsTheServer() throws IOException {
        flip(NEWEST_LOG);
        Map<String, String> before = history("");
        try (DataDirectory directory = open()) {
            Recovered found = StorageWork.recover(directory, true);
            directory.purge(1);

            assertThat(found.rejoin()).isEqualTo(Rejoin.DAMAGED);
            assertThat(found.tree().zxid()).isEqualTo(Zxid.ZERO);
            assertThat(List.of(found.acceptedEpoch(), found.currentEpoch())).containsExactly(2L, 0L);
            assertThat(found.roster()).isEqualTo(ROSTER);
            assertThat(directory.damage()).contains(NEWEST_LOG.toString());
        }
        assertThat(history("")).isEqualTo(before);
    }

    @Test
    void theEmptiedDirectoryTakesADiffOrASnapshot() throws IOException {
        flip(NEWEST_LOG);
        FaultyDisk damaged = disk.copy();
        List<Effect.StorageCommand> transfers = List.of(append(1), new Effect.InstallSnapshot(treeUpTo(1)));
        for (Effect.StorageCommand transfer : transfers) {
            disk = damaged.copy();
            run(new Effect.SaveRejoin(Rejoin.DAMAGED), transfer);
            assertThat(start().rejoin()).isEqualTo(Rejoin.EMPTY);

            run(append(2), new Effect.SaveEpochs(2, 2), new Effect.SaveRejoin(Rejoin.NONE));
            assertThat(start().rejoin()).isEqualTo(Rejoin.NONE);
            assertThat(start().tree().digest()).isEqualTo(treeUpTo(2).digest());
            assertThat(disk.list(DATA)).allMatch(Inspection::isKnown);
        }
    }

    @Test
    void noCrashWhileSettingAsideLosesAFileOrRestoresTheVote() throws IOException {
        flip(NEWEST_LOG);
        Map<String, String> files = history("");
        files.remove(EpochFiles.ACCEPTED);
        FaultyDisk damaged = disk;
        disk = damaged.copy();
        run(new Effect.SaveRejoin(Rejoin.DAMAGED), append(1));
        long operations = disk.operations();
        Random random = new Random(1);
        for (long end = 1; end <= operations; end++) {
            for (int variant = 0; variant < 6; variant++) {
                disk = damaged.copy();
                if (variant < 3) {
                    disk.losePowerDuringOperation(end);
                } else {
                    disk.killDuringOperation(end, random);
                }
                untilStopped(() -> run(new Effect.SaveRejoin(Rejoin.DAMAGED), append(1)));
                if (variant >= 3) {
                    disk.restartProcess();
                    disk.losePowerDuringOperation(1 + random.nextInt(12));
                    untilStopped(this::start);
                }
                disk.crash(random, List.of(Unsynced.values()).get(variant % 3));

                Recovered found = start();
                assertThat(found.rejoin()).isIn(Rejoin.DAMAGED, Rejoin.EMPTY);
                assertThat(found.acceptedEpoch()).isEqualTo(2);
                assertThat(found.roster()).isEqualTo(ROSTER);
                assertThat(history(found.rejoin() == Rejoin.EMPTY ? "damaged-1-" : ""))
                        .containsAllEntriesOf(files);
            }
        }
    }

    @Test
    void aDamagedAcceptedEpochIsSetAsideToo() {
        flip(DATA.resolve(EpochFiles.ACCEPTED));
        assertThat(start().acceptedEpoch()).isZero();

        run(new Effect.SaveRejoin(Rejoin.DAMAGED), new Effect.SaveEpochs(3, 0));

        assertThat(start().acceptedEpoch()).isEqualTo(3);
        assertThat(disk.exists(DATA.resolve("damaged-1-acceptedEpoch"))).isTrue();
    }

    @Test
    void aLogThatHasLostItsEndIsDamageAtEveryLength() throws IOException {
        byte[] whole = disk.contentOf(NEWEST_LOG);
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            for (byte[] content : List.of(cut, Arrays.copyOf(cut, whole.length))) {
                disk.put(NEWEST_LOG, content);
                assertThat(start().rejoin()).as("%d bytes", length).isEqualTo(Rejoin.DAMAGED);
                assertThat(disk.contentOf(NEWEST_LOG)).isEqualTo(content);
            }
        }
    }

    @Test
    void aLostLogDirectoryIsDamageAlsoAfterAPowerFailureUnlessItIsDeclared() throws IOException {
        DataDirectory running = open();
        StorageWork.recover(running, true);
        running.writeSnapshot(treeUpTo(6));
        running.log().append(Txns.at(1, 7));
        running.log().flush();
        disk.crash(new Random(1), Unsynced.LOST);
        for (String name : disk.list(LOGS)) {
            disk.delete(LOGS.resolve(name));
        }
        assertThat(start().rejoin()).isEqualTo(Rejoin.DAMAGED);
        assertThat(start().rejoin()).isEqualTo(Rejoin.DAMAGED);

        declareNew();
        assertThat(start().rejoin()).isEqualTo(Rejoin.NONE);
        assertThat(start().rejoin()).isEqualTo(Rejoin.NONE);
    }

    @Test
    void aMissingCurrentEpochIsDamageIfTheHistoryDoesNotDetermineIt() throws IOException {
        disk.delete(DATA.resolve(EpochFiles.CURRENT));

        assertThat(start().rejoin()).isEqualTo(Rejoin.DAMAGED);
    }

    @Test
    void aLeaderMayShortenTheHistory() {
        run(new Effect.TruncateLog(Zxid.of(1, 5)));
        assertThat(start().rejoin()).isEqualTo(Rejoin.NONE);

        run(new Effect.InstallSnapshot(treeUpTo(4)));
        assertThat(start().rejoin()).isEqualTo(Rejoin.NONE);
    }

    @Test
    void aFileThatCannotBeReadIsDamage() {
        disk.interruptedBy((operation, path) -> disk.failFromOperation(
                1, path.equals(NEWEST_LOG) ? Set.of(DiskOperation.READ) : Set.<DiskOperation>of()));

        assertThat(start().rejoin()).isEqualTo(Rejoin.DAMAGED);
    }

    @Test
    void aDiskThatCannotBeWrittenIsNoDamage() {
        disk.failFromOperation(1, Set.of(DiskOperation.WRITE));

        assertThatExceptionOfType(StorageFailure.class).isThrownBy(this::start).matches(e -> !e.isDamage());
    }

    @Test
    void aRecordAboveTheLimitIsNoDamage() {
        run(new Effect.Append(Txns.create(Zxid.of(1, 7), "/large", "x".repeat(5000))));
        settings = new StorageSettings(0, 0, true, 100, 1000, true, true, false, SnapshotForm.PLAIN);

        assertThatExceptionOfType(StorageFailure.class).isThrownBy(this::start).withMessageContaining("jute.maxbuffer");
    }

    @Test
    void aDamagedSnapshotOfAnInterruptedInstallationIsSetAside() {
        disk.put(DATA.resolve("installing-snapshot.100000009"), new byte[100]);
        assertThat(start().rejoin()).isEqualTo(Rejoin.DAMAGED);

        run(new Effect.SaveRejoin(Rejoin.DAMAGED), new Effect.InstallSnapshot(treeUpTo(8)));

        assertThat(start().tree().zxid()).isEqualTo(Zxid.of(1, 8));
    }

    @Test
    void aDamagedMarkerMeansEmptyAndADamagedRosterIsRewritten() {
        run(new Effect.SaveRejoin(Rejoin.SUPERSEDED));
        flip(DATA.resolve(RejoinFiles.MARKER));
        flip(DATA.resolve(RejoinFiles.ROSTER));
        byte[] damagedRoster = disk.contentOf(DATA.resolve(RejoinFiles.ROSTER));

        Recovered found = start();

        assertThat(found.rejoin()).isEqualTo(Rejoin.EMPTY);
        assertThat(found.roster()).isEqualTo(Roster.EMPTY);
        assertThat(disk.contentOf(DATA.resolve(RejoinFiles.ROSTER))).isNotEqualTo(damagedRoster);
    }

    @Test
    void aSupersededHistoryIsKeptAlsoAfterARestart() throws IOException {
        run(new Effect.SaveRejoin(Rejoin.SUPERSEDED));
        assertThat(start().rejoin()).isEqualTo(Rejoin.SUPERSEDED);

        run(new Effect.InstallSnapshot(treeUpTo(9)));

        assertThat(disk.list(LOGS))
                .containsExactly("replaced-100000009-log.100000001", "replaced-100000009-log.100000004");
    }

    @Test
    void initializeOverridesTheMarkerOnlyWithoutAHistory() {
        run(new Effect.SaveRejoin(Rejoin.EMPTY));
        declareNew();
        assertThat(start()).matches(found -> found.rejoin() == Rejoin.EMPTY && !found.declaredNew());

        flip(NEWEST_LOG);
        declareNew();
        run(new Effect.SaveRejoin(Rejoin.DAMAGED));
        assertThat(start().rejoin())
                .as("declared before the files were set aside")
                .isEqualTo(Rejoin.EMPTY);

        declareNew();
        assertThat(start()).matches(found -> found.rejoin() == Rejoin.NONE && found.declaredNew());
        assertThat(start().rejoin()).isEqualTo(Rejoin.NONE);
    }

    @Test
    void onlyTheFilesOfTheLastThreeHealingsAreKept() throws IOException {
        for (int round = 0; round < 5; round++) {
            flip(DATA.resolve(EpochFiles.CURRENT));
            run(new Effect.SaveRejoin(Rejoin.DAMAGED), append(1), new Effect.SaveRejoin(Rejoin.NONE));
        }

        assertThat(disk.list(LOGS))
                .containsExactly(
                        "damaged-3-log.100000001",
                        "damaged-4-log.100000001",
                        "damaged-5-log.100000001",
                        "log.100000001");
    }

    private DataDirectory open() {
        return DataDirectory.open(disk, Path.of("/data"), Path.of("/logs"), settings);
    }

    private Recovered start() {
        return run();
    }

    /// Starts the server, executes the commands, and stops it.
    private Recovered run(Effect.StorageCommand... commands) {
        return MemoryDirectory.run(open(), commands);
    }

    private static void untilStopped(Runnable work) {
        try {
            work.run();
        } catch (FaultyDisk.Stopped _) {
            // The injected fault.
        }
    }

    private void declareNew() {
        disk.put(Path.of("/data/initialize"), new byte[0]);
    }

    private static Effect.Append append(long counter) {
        return new Effect.Append(Txns.at(1, counter));
    }

    private void flip(Path file) {
        byte[] content = disk.contentOf(file);
        content[content.length / 2] ^= 1;
        disk.put(file, content);
    }

    /// The content of the logs, snapshots and epoch files with this prefix, by their names without it.
    private Map<String, String> history(String prefix) throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (Path directory : List.of(DATA, LOGS)) {
            for (String name : disk.list(directory)) {
                if (name.matches(prefix + "(log\\..*|snapshot\\..*|.*Epoch)")) {
                    files.put(
                            name.substring(prefix.length()),
                            HexFormat.of().formatHex(disk.contentOf(directory.resolve(name))));
                }
            }
        }
        return files;
    }
}
