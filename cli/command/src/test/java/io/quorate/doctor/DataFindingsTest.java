package io.quorate.doctor;

import static io.quorate.doctor.ServerFiles.like;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.command.VanishingFiles;
import io.quorate.doctor.findings.Repair;
import io.quorate.installation.ConfiguredServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.assertj.core.api.ListAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each kind of damage to a data directory, the finding that names it, and what a repair does about
/// it.
final class DataFindingsTest {
    @TempDir
    Path temporary = Path.of("");

    private ServerFiles server;

    @BeforeEach
    void admit() {
        server = new ServerFiles(temporary.resolve("data"));
    }

    private ListAssert<String> found() throws InterruptedException {
        return assertThat(ServerFiles.sentences(server.run()));
    }

    private void repair() throws IOException, InterruptedException {
        ServerFiles.repair(server.run());
    }

    @Test
    void aHealthyDirectoryHasNothingWrong() throws Exception {
        server.txns(1, 1, 20).snapshot().txns(2, 1, 5);
        found().isEmpty();
    }

    @Test
    void filesThatARunningServerPurgesMeanwhileAreNoFinding() throws Exception {
        server.txns(1, 1, 5).snapshot().txns(1, 6, 10).snapshot().txns(1, 11, 15);
        try (var _ = server.open()) {
            VanishingFiles.during(
                    List.of(server.file("log.100000001"), server.file("snapshot.100000005")),
                    temporary.resolve("aside"),
                    () -> assertThat(CommandRun.of(new DoctorCommand(), "--data", server.data)
                                    .succeeded())
                            .contains("a server of Quorate is at work"));
        }
    }

    @Test
    void aPurgeAfterTheFirstLogWasReadLeavesNoGap() throws Exception {
        server.txns(1, 1, 5).snapshot().txns(1, 6, 10).txns(1, 11, 15).snapshot();
        VanishingFiles.vanish(server.file("snapshot.100000005"));
        VanishingFiles.vanish(server.file("log.100000006"));
        found().isEmpty();
    }

    @Test
    void aLogDirectoryThatIsNotMountedIsAnError() throws Exception {
        Path log = temporary.resolve("log");
        server.txns(1, 1, 5).write("logLocation", log.resolve("version-2") + "\n");
        Files.delete(server.file("log.100000001"));
        Path config = Files.writeString(
                temporary.resolve("zoo.cfg"), "clientPort=1\ndataDir=" + server.data + "\ndataLogDir=" + log);
        CommandRun run = CommandRun.of(new DoctorCommand(), config);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out())
                .containsIgnoringWhitespaces("the txn log is missing", "touch " + server.data.resolve("initialize"));
    }

    @Test
    void lookingChangesNothing() throws Exception {
        server.txns(1, 1, 20).snapshot();
        server.damage("log.100000001", 200);
        server.write("log.200000001", "");
        server.write("currentEpoch.tmp", "2");
        var names = server.names();
        byte[] log = Files.readAllBytes(server.file("log.100000001"));
        found().isNotEmpty();
        assertThat(server.names()).isEqualTo(names);
        assertThat(server.file("log.100000001")).hasBinaryContent(log);
    }

    @Test
    void txnsThatAreMissingBetweenTwoFilesAreNamed() throws Exception {
        server.txns(1, 1, 5).txns(1, 6, 10).txns(1, 11, 15);
        Files.delete(server.file("log.100000006"));
        found().contains("ERROR log.10000000b: Txns are missing between log.100000001, which ends at 0x100000005, and"
                        + " this file, which begins with 0x10000000b.")
                .anySatisfy(like("ERROR data: A server would not start on these files: *"));
    }

    @Test
    void aFileThatIsMissingAtTheEndOfAnEpochIsMissedAsWell() throws Exception {
        server.txns(1, 1, 5).txns(1, 6, 10).txns(2, 1, 5);
        Files.delete(server.file("log.100000006"));
        found().contains("ERROR log.200000001: Txns are missing between log.100000001, which ends at 0x100000005, and"
                + " this file, which begins with 0x200000001.");
    }

    @Test
    void aFlippedByteIsNamedWithItsFileAndPlace() throws Exception {
        server.txns(1, 1, 20);
        server.damage("log.100000001", 200);
        found().anySatisfy(like("ERROR log.100000001: It is damaged: the checksum of the record of *at byte *"));
    }

    @Test
    void damageThatASnapshotCoversIsOnlyAWarning() throws Exception {
        server.txns(1, 1, 5).txns(1, 6, 10).snapshot().txns(1, 11, 12).txns(1, 13, 14);
        server.damage("log.100000001", 100);
        found().satisfiesExactly(like("WARNING log.100000001: It is damaged: *The snapshot at 0x10000000a is"
                + " newer, so a start does not need it."));
    }

    @Test
    void aTornTailNeedsNoHelp() throws Exception {
        server.txns(1, 1, 5);
        server.cut("log.100000001", Files.size(server.file("log.100000001")) - 7);
        found().satisfiesExactly(like(
                "note log.100000001: It was being written when the server" + " stopped; what follows byte *"));
    }

    @Test
    void anEmptyLogFileIsMovedAside() throws Exception {
        server.txns(1, 1, 5);
        server.write("log.100000006", "");
        found().containsExactly("WARNING log.100000006: It has 0 bytes and not even a header: a server stopped while it"
                + " began it.");
        repair();
        found().isEmpty();
        assertThat(server.file("doctor-now/log.100000006")).exists();
    }

    @Test
    void aLogFileOfAFewBytesIsMovedAsideBecauseApachesServersStopAtIt() throws Exception {
        server.txns(1, 1, 5);
        Path _ = Files.write(server.file("log.100000006"), new byte[] {'Z', 'K', 'L', 'G', 0, 0, 0});
        found().containsExactly("WARNING log.100000006: It has 7 bytes and not even a header: a server stopped while it"
                + " began it. ZooKeeper does not start with it.");
        repair();
        found().isEmpty();
    }

    @Test
    void aSnapshotThatWasBeingTakenOverIsNoted() throws Exception {
        server.txns(1, 1, 5).snapshot();
        Path _ = Files.move(server.file("snapshot.100000005"), server.file("installing-snapshot.100000005"));
        found().satisfiesExactly(
                        like("note installing-snapshot.100000005: The server stopped while it took over a snapshot*"));
    }

    @Test
    void aLogWithoutItsSnapshotIsAnError() throws Exception {
        server.txns(1, 1, 5);
        Files.delete(server.file("snapshot.0"));
        found().contains("ERROR version-2: There is a log and no snapshot, so the data may be incomplete.");
    }

    @Test
    void aLogThatBeginsLaterThanTheSnapshotEndsIsAnError() throws Exception {
        server.txns(1, 1, 5).txns(1, 6, 9);
        Files.delete(server.file("log.100000001"));
        found().contains(
                        "ERROR log.100000006: It begins with 0x100000006, and the newest snapshot that can be read ends"
                                + " at 0x0: what was in between is missing.");
    }

    @Test
    void aDamagedSnapshotWithoutAnotherOneIsNeverTouched() throws Exception {
        server.txns(1, 1, 5).snapshot();
        Files.delete(server.file("snapshot.0"));
        server.damage("snapshot.100000005", 60);
        found().anySatisfy(like("ERROR snapshot.100000005: It is damaged: *There is no snapshot that can be read."));
        repair();
        assertThat(server.file("snapshot.100000005")).exists();
    }

    @Test
    void anUnfinishedSnapshotIsMovedAsideIfThereIsAGoodOne() throws Exception {
        server.txns(1, 1, 5).snapshot();
        server.cut("snapshot.100000005", 100);
        found().containsExactly(
                        "WARNING snapshot.100000005: It was never finished: a server stopped while it wrote it.");
        repair();
        found().isEmpty();
        assertThat(server.file("doctor-now/snapshot.100000005")).exists();
    }

    @Test
    void anEmptySnapshotIsMovedAside() throws Exception {
        server.txns(1, 1, 5);
        server.write("snapshot.100000003", "");
        found().containsExactly("WARNING snapshot.100000003: It is empty.");
        repair();
        found().isEmpty();
    }

    @Test
    void aDamagedSnapshotIsLeftWhereItIsIfOnlyTheLogCanProveThatItIsNotNeeded() throws Exception {
        server.txns(1, 1, 5).snapshot();
        server.damage("snapshot.100000005", 60);
        found().satisfiesExactly(like(
                "WARNING snapshot.100000005: It is damaged: *A start goes" + " back to the snapshot at 0x0*"));
        repair();
        assertThat(server.file("snapshot.100000005")).exists();
    }

    @Test
    void aHistoryThatWasGivenUpBeforeASnapshotFromALeaderIsMovedAside() throws Exception {
        // As a server of Apache's leaves it: the log up to (1,7), then a snapshot, then the log behind that.
        var other = new ServerFiles(temporary.resolve("leader"));
        other.txns(1, 1, 6).txns(2, 1, 3).snapshot().txns(2, 4, 5);
        server.txns(1, 1, 7);
        for (String name : new String[] {"snapshot.200000003", "log.200000004"}) {
            Path _ = Files.copy(other.file(name), server.file(name));
        }
        server.epochs("2", "2");
        found().satisfiesExactly(like("WARNING log.100000001: The log in it ends at 0x100000007 and"
                + " does not lead to the snapshot" + " at 0x200000003, which came from a leader*"));
        repair();
        found().isEmpty();
        assertThat(server.file("doctor-now/log.100000001")).exists();
        assertThat(server.file("log.200000004")).exists();
    }

    @Test
    void aRenamedLogFileIsNoticed() throws Exception {
        server.txns(1, 1, 5);
        Path _ = Files.move(server.file("log.100000001"), server.file("log.100000002"));
        found().contains("ERROR log.100000002: It begins with the txn 0x100000001, and its name says 0x100000002:"
                + " servers choose the files to read by their names.");
    }

    @Test
    void anEpochThatIsNoNumberIsWrittenAgainOnlyIfItIsKnown() throws Exception {
        server.txns(1, 1, 5).epochs("1", "");
        found().hasSize(2).first().asString().startsWith("ERROR currentEpoch: It contains '', expected a number");
        repair();
        found().isEmpty();

        server.epochs("3", "");
        found().isNotEmpty();
        repair();
        assertThat(server.file("currentEpoch")).isEmptyFile();
    }

    @Test
    void aPromiseThatIsLessThanWhatWasAdoptedIsRaised() throws Exception {
        server.txns(2, 1, 5).epochs("1", "2");
        found().contains("ERROR acceptedEpoch: It says 1, which is less than 2 in currentEpoch: no server starts with"
                + " that.");
        repair();
        found().isEmpty();
        assertThat(server.file("acceptedEpoch")).content().startsWith("2");
        assertThat(server.file("doctor-now/acceptedEpoch")).hasContent("1");
    }

    @Test
    void aPromiseThatIsMissingIsNotMadeUp() throws Exception {
        server.txns(2, 1, 5);
        Files.delete(server.file("acceptedEpoch"));
        found().contains("ERROR acceptedEpoch: It is missing, and currentEpoch exists: the epoch that this server"
                + " has accepted is unknown.");
        repair();
        assertThat(server.file("acceptedEpoch")).doesNotExist();
    }

    @Test
    void aHistoryBeyondThePromiseDoesNotBelongHere() throws Exception {
        server.txns(3, 1, 5).epochs("2", "2");
        found().contains("ERROR acceptedEpoch: It says 2, and the history reaches 0x300000005 in epoch 3, which this"
                + " server has never accepted: these files do not belong together.");
    }

    @Test
    void anEpochThatWasBeingAdoptedIsOnlyANote() throws Exception {
        server.txns(2, 1, 5).epochs("2", "1");
        found().containsExactly("note currentEpoch: It says 1, and the history reaches 0x200000005: the server stopped"
                + " while it adopted epoch 2. The next start finishes that.");
    }

    @Test
    void whatACrashLeftIsMovedAside() throws Exception {
        server.txns(1, 1, 5);
        server.write("currentEpoch.tmp", "2");
        server.write("snapshot.100000003.tmp", "x");
        server.write("unfinished-snapshot.100000003", "x");
        found().hasSize(3);
        repair();
        found().isEmpty();
        assertThat(server.file("doctor-now")).isDirectoryContaining("glob:**currentEpoch.tmp");
    }

    @Test
    void aStrangeFileIsNoted() throws Exception {
        server.txns(1, 1, 5);
        server.write("core.1234", "x");
        found().containsExactly("note version-2: There is something in it that no server reads: core.1234.");
    }

    @Test
    void filesOfTheLogAmongSnapshotsAreAnErrorIfThereAreTwoDirectories() throws Exception {
        server.txns(1, 1, 5);
        Path logs = Files.createDirectories(temporary.resolve("logs/version-2"));
        assertThat(ServerFiles.sentences(ServerFiles.run(ConfiguredServer.of(server.data, logs.getParent()))))
                .contains("ERROR log.100000001: It is in the directory for snapshots, and with it no server starts.");
    }

    @Test
    void aFileThatItsOwnerMayNotReadIsGivenBack() throws Exception {
        server.txns(1, 1, 5);
        Path log = server.file("log.100000001");
        Path _ = Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("---------"));
        var repair = new Repair.Permit(log);
        repair.apply("doctor-now");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(log)))
                .isEqualTo("rw-------");
    }

    @Test
    void aDirectoryThatEverybodyMayWriteIsAWarning() throws Exception {
        server.txns(1, 1, 5);
        Path _ = Files.setPosixFilePermissions(server.files, PosixFilePermissions.fromString("rwxrwxrwx"));
        found().containsExactly("WARNING version-2: Everybody on this machine may change what is in it.");
    }

    /// Where `-Djute.maxbuffer` was forgotten, all that is longer looks like damage.
    @Test
    void whatIsTooLongForTheSettingIsNotTakenForDamage() throws Exception {
        server.txns(1, 1, 5).txns(1, 6, 6, 3 << 20).txns(1, 7, 9);
        assertThat(server.run().all()).singleElement().satisfies(finding -> {
            assertThat(finding.what()).contains("Nothing is damaged");
            assertThat(finding.remedy()).contains("-Djute.maxbuffer=4194304").doesNotContain("aside");
        });
        server.snapshot();
        for (String log : List.of("log.100000001", "log.100000006", "log.100000007")) {
            Files.delete(server.file(log));
        }
        assertThat(server.run().all()).singleElement().satisfies(finding -> {
            assertThat(finding.where()).endsWith("snapshot.100000009");
            assertThat(finding.remedy()).contains("-Djute.maxbuffer=4194304").doesNotContain("aside");
        });
    }
}
