package io.quorate.doctor;

import static io.quorate.doctor.AdvisedServer.THREE;
import static io.quorate.doctor.AdvisedServer.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LocalFiles;
import io.quorate.doctor.AdviceCase.Step;
import io.quorate.doctor.checks.DataFiles;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.FileCheck;
import io.quorate.storage.directory.Maintenance;
import io.quorate.storage.directory.RejoinMarker;
import io.quorate.storage.log.LogFile;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows the advice of the findings about data files, and checks that the txns are still there.
///
/// Each test begins with 20 txns in four log files, and a snapshot after the second file.
final class DataAdviceTest {
    private static final String FIRST = "log.100000001";
    private static final String SECOND = "log.100000006";
    private static final String THIRD = "log.10000000b";
    private static final String LAST = "log.100000010";
    private static final String SNAPSHOT = "snapshot.10000000a";
    private static final String NO_START = "A server would not start on these files";

    @TempDir
    Path temporary = Path.of("");

    private AdvisedServer installed;

    @BeforeEach
    void writeData() throws IOException {
        installed = new AdvisedServer(temporary.resolve(AdvisedServer.HOME), 1);
        installed.files.txns(1, 1, 5).txns(1, 6, 10).snapshot().txns(1, 11, 15).txns(1, 16, 20);
    }

    @ParameterizedTest
    @MethodSource({"directories", "logs", "snapshots", "epochs", "starts"})
    void followingTheAdviceEndsTheFindingAndKeepsAllTxns(AdviceCase advice) throws Exception {
        advice.check(installed);
        installed.assertHasTxns(20);
    }

    @Test
    void keptFilesAreCounted() throws IOException {
        installed.write("data/version-2/previous-1-10000000a-" + FIRST, "12345");

        assertThat(DataFiles.read(installed.files.data, installed.files.data, 1 << 20, false)
                        .keptBytes())
                .isEqualTo(5);
    }

    static List<AdviceCase> directories() {
        Step rightPath = server -> server.set("dataDir=" + server.files.data);
        Step logDir = server -> server.set("dataLogDir=" + server.home.resolve("log"));
        return List.of(
                new AdviceCase(
                        "creates it empty",
                        server -> server.set("dataDir=" + server.home.resolve("typo")),
                        "correct the path",
                        rightPath),
                new AdviceCase(
                        "It is not a directory",
                        server -> server.set("dataDir=" + server.config),
                        "Set dataDir",
                        rightPath),
                new AdviceCase(
                        "may change what",
                        server -> AdvisedServer.chmod(server.files.files, "rwxrwxrwx"),
                        "chmod 750",
                        AdvisedServer::runAdvised),
                repaired(
                        "Its owner cannot",
                        server -> AdvisedServer.chmod(server.files.file(FIRST), "r--------"),
                        "read and write"),
                repaired("wrote an epoch", write("currentEpoch.tmp", "2"), "Move"),
                repaired("not used any more", write("unfinished-snapshot.100000012", "x"), "Move"),
                new AdviceCase("no server reads", write("core", "x"), "Move it elsewhere", moveOut("core")),
                new AdviceCase(NO_START, logDir, "the other errors first", server -> {
                    for (int file = 0; file < 4; file++) {
                        var _ = server.select("in the directory for snapshots");
                        server.runAdvised();
                    }
                }));
    }

    static List<AdviceCase> logs() {
        return List.of(
                new AdviceCase("its name says", rename(LAST, "log.100000011"), "mv -n", AdvisedServer::runAdvised),
                new AdviceCase("its name says", rename(LAST, "log.100000002"), "mv -n", AdvisedServer::runAdvised),
                new AdviceCase(
                        "its name says",
                        server -> Files.copy(server.files.file(LAST), server.files.file("log.100000020")),
                        "move the other one",
                        moveOut("log.100000020")),
                repaired("not even a header", write("log.100000015", ""), "Move"),
                repaired("does not lead to the snapshot", moveOut(SECOND), FIRST),
                new AdviceCase("does not need it", damage(SECOND), "all older log files", moveOut(FIRST, SECOND)),
                new AdviceCase("missing between", moveOut(THIRD), "put it back", AdvisedServer::putBack),
                new AdviceCase(
                        "in between is missing",
                        moveOut(FIRST, SECOND, THIRD),
                        "put them back",
                        AdvisedServer::putBack),
                new AdviceCase(
                        "has their effects",
                        moveOut(SECOND).then(join(FIRST, THIRD)),
                        "Keep the file for now",
                        server -> {
                            server.files.snapshot();
                            new AdviceCase("has their effects", _ -> {}, "move this file", moveOut(FIRST))
                                    .check(server);
                        }),
                healed("comes right after", moveOut(THIRD).then(join(SECOND, LAST))),
                healed("It is damaged", damage(THIRD)),
                healed("not a txn log", server -> server.files.damage(THIRD, 1)));
    }

    static List<AdviceCase> snapshots() {
        Step none = moveOut("snapshot.0", SNAPSHOT);
        Step noPurge = server -> server.remove("autopurge.purgeInterval");
        Step many = server -> {
            for (int counter = 21; counter < 40; counter++) {
                server.files.txns(1, counter, counter).snapshot();
            }
        };
        return List.of(
                repaired("never finished", server -> server.files.cut(SNAPSHOT, 100), "Move"),
                repaired("It is empty", write("snapshot.100000012", ""), "Move"),
                repaired("is newer and can be read", damage("snapshot.0"), "Move"),
                new AdviceCase(
                        "A start goes back",
                        damage(SNAPSHOT),
                        "start the server",
                        server -> server.start(DataAdviceTest::checkInBackground)),
                healed("no snapshot that can be read", moveOut("snapshot.0").then(damage(SNAPSHOT))),
                new AdviceCase("a log and no snapshot", none, "put them back", AdvisedServer::putBack),
                new AdviceCase("a log and no snapshot", none, "then remove that key", server -> {
                    server.setAdvised();
                    server.assertHasTxns(20);
                    server.remove("snapshot.trust.empty");
                }),
                new AdviceCase(
                        "log files are missing",
                        rename(SNAPSHOT, "snapshot.100000005").then(moveOut(SECOND, THIRD, LAST)),
                        "put them back",
                        AdvisedServer::putBack),
                new AdviceCase("autopurge is off", noPurge, "purgeInterval=1", AdvisedServer::setAdvised),
                new AdviceCase("21 snapshots", noPurge.then(many), "purgeInterval=1", AdvisedServer::setAdvised));
    }

    static List<AdviceCase> epochs() {
        Step none = moveOut("acceptedEpoch", "currentEpoch");
        Step start = server -> server.assertHasTxns(20);
        return List.of(
                new AdviceCase("Both epoch files", none, "copy them too", AdvisedServer::putBack),
                new AdviceCase("Both epoch files", none, "start the server", start),
                new AdviceCase("while it adopted", write("currentEpoch", "0"), "Start the server", start),
                new AdviceCase("The next start writes 1", moveOut("currentEpoch"), "", start),
                repaired("expected a number", write("currentEpoch", ""), "Write 1"),
                repaired("which is less than", write("acceptedEpoch", "0"), "Write 1"),
                healed("accepted is unknown", moveOut("acceptedEpoch")),
                healed("expected a number", write("acceptedEpoch", "x")),
                healed("expected a number", server -> server.files.epochs("2", "x")),
                healed("never accepted", server -> server.files.epochs("0", "0")));
    }

    static List<AdviceCase> starts() {
        Step rejoining = server -> server.start((directory, _) -> directory.saveRejoin(RejoinMarker.OUTDATED));
        Step wrongDigest = server -> server.start((directory, _) -> {
            var header = new TxnHeader(new SessionId(1), 1, Zxid.of(1, 21), 0);
            var digest = new TxnDigest(TxnDigest.VERSION, 1);
            directory.log().append(TxnCodec.toLogged(header, new Txn.CloseSession(List.of()), digest));
        });
        Step setAdvised = AdvisedServer::setAdvised;
        return List.of(
                new AdviceCase(
                        NO_START,
                        write("currentEpoch", ""),
                        "the other errors first",
                        server -> ServerFiles.repair(server.examine())),
                new AdviceCase(NO_START, moveOut("acceptedEpoch"), "quorate recover", AdvisedServer::runAdvised),
                new AdviceCase("was interrupted", write("recovering", "60000"), "again", AdvisedServer::runAdvised),
                new AdviceCase(
                        "not finished rejoining",
                        rejoining,
                        "server.N lines back",
                        set(THREE).then(DataAdviceTest::rejoin)),
                new AdviceCase("not finished rejoining", rejoining, "quorate recover", AdvisedServer::runAdvised),
                new AdviceCase(
                        NO_START,
                        set(THREE + " healFromPeers=false").then(damage(THIRD)),
                        "healFromPeers=true",
                        setAdvised.then(DataAdviceTest::rejoin)),
                new AdviceCase(
                        NO_START,
                        set(TWO + " oraclePath=/run/mastership datadir.autocreate=false")
                                .then(damage(THIRD))
                                .then(DataAdviceTest::separateLog),
                        "no quorum without it",
                        DataAdviceTest::emptyAndRejoin),
                new AdviceCase(
                        "match the digest",
                        set(THREE).then(wrongDigest),
                        "db.autocreate=false",
                        setAdvised.then(DataAdviceTest::emptyAndRejoin)));
    }

    @Test
    void aStandaloneServerKeepsTheTxnsBeforeTheDamage() throws Exception {
        new AdviceCase(NO_START, damage(LAST), "loses those after the damage", AdvisedServer::runAdvised)
                .check(installed);
        installed.assertHasTxns(15);
    }

    @Test
    void aRunningServerKeepsAllTxns() throws Exception {
        installed.start((directory, tree) -> new AdviceCase(
                        "It is damaged",
                        damage(THIRD),
                        "Keep the server running",
                        _ -> checkInBackground(directory, tree))
                .check(installed));
        installed.assertHasTxns(20);
    }

    @Test
    void aRepairLeavesADamagedLogThatHasTxnsAfterTheSnapshot() throws Exception {
        join(SECOND, THIRD).then(join(SECOND, LAST)).on(installed);
        installed.files.damage(SECOND, 200);
        assertThat(installed.select(NO_START).all()).allMatch(finding -> finding.repair() == null);
    }

    @Test
    void aLogThatContinuesAnEarlierOneIsNotTrustedWithoutASnapshot() throws Exception {
        installed.files.txns(2, 1, 5);
        installed.moveOut("snapshot.0", SNAPSHOT, FIRST, SECOND, THIRD, LAST);
        var _ = installed.select("a log and no snapshot");
        assertThat(installed.advice()).doesNotContain("trust");
    }

    @Test
    void withoutAConfigurationTheAdviceForDamageAsksForOne() throws Exception {
        damage(THIRD).on(installed);
        assertThat(installed.files.run().all().getLast().remedy()).contains("Keep all files", "quorate doctor ZOO_CFG");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "new"})
    void aServerStartsInTheDirectoryThatTheAdviceCreates(String name) throws Exception {
        Step cause = set("datadir.autocreate=false dataDir=" + temporary.resolve(name));
        new AdviceCase("autocreate is false", cause, "mkdir -p", AdvisedServer::runAdvised).check(installed);
        installed.assertHasTxns(0);
    }

    /// The finding itself stays, as the test has only one disk.
    @Test
    void movingTheLogToAnotherDirectoryKeepsAllTxns() throws Exception {
        var _ = installed.select("are on one disk");
        assertThat(installed.advice()).contains("Move the files log.* from " + installed.files.files);
        separateLog(installed);
        assertThat(installed.examine().hasProblems()).isFalse();
        installed.assertHasTxns(20);
    }

    /// The finding itself stays, as no disk has room for this `preAllocSize`.
    @Test
    void freeingSpaceKeepsAllTxns() throws Exception {
        installed.files.snapshot().txns(1, 21, 22).snapshot();
        installed.set("preAllocSize=" + (1L << 45));
        var _ = installed.select("are free on its disk");
        installed.runAdvised();
        assertThat(installed.files.names()).doesNotContain("snapshot.0", FIRST);
        installed.set("preAllocSize=64");
        installed.assertHasTxns(22);
    }

    private static AdviceCase repaired(String what, Step cause, String advice) {
        return new AdviceCase(what, cause, advice, AdvisedServer::repair);
    }

    /// Damage on one of three members.
    private static AdviceCase healed(String what, Step cause) {
        return new AdviceCase(what, set(THREE).then(cause), "see the error \"" + NO_START, server -> {
            var _ = server.select(NO_START);
            assertThat(server.advice()).startsWith("Start the server while the other servers serve.");
            rejoin(server);
        });
    }

    /// Starts the server, and does to its files what it does when a leader sends a snapshot.
    private static void rejoin(AdvisedServer server) throws Exception {
        var leader = new AdvisedServer(server.home.resolve("leader"), 2);
        leader.files.txns(1, 1, 20);
        leader.start((_, tree) -> server.start((directory, _) -> {
            if (directory.damage() != null) {
                directory.setAside();
            }
            directory.epochs().save(3, directory.epochs().current());
            directory.installSnapshot(tree);
            directory.epochs().save(3, 3);
            directory.saveRejoin(RejoinMarker.NONE);
        }));
    }

    private static void emptyAndRejoin(AdvisedServer server) throws Exception {
        for (String folder : server.advised("(" + Pattern.quote(server.home.toString()) + "\\S+version-2)")) {
            Path out = Files.createTempDirectory(server.home, "out");
            for (Path file : LocalFiles.list(Path.of(folder))) {
                Files.move(file, out.resolve(file.getFileName()));
            }
        }
        rejoin(server);
    }

    /// One pass of a running server's background check.
    private static void checkInBackground(DataDirectory directory, Tree tree) throws IOException {
        var maintenance = new Maintenance(directory);
        var damage = Objects.requireNonNull(new FileCheck(directory, _ -> {}).inAllFiles());
        assertThat(maintenance.heal(damage, maintenance.roll(), tree)).isTrue();
    }

    private static void separateLog(AdvisedServer server) throws IOException {
        Path folder = Files.createDirectories(server.home.resolve("log/version-2"));
        server.set("dataLogDir=" + folder.getParent());
        for (String log : List.of(FIRST, SECOND, THIRD, LAST)) {
            Files.move(server.files.file(log), folder.resolve(log));
        }
    }

    /// Moves the records of `next` to the end of `log`.
    private static Step join(String log, String next) {
        return server -> {
            byte[] bytes = Files.readAllBytes(server.files.file(next));
            Files.write(
                    server.files.file(log),
                    Arrays.copyOfRange(bytes, LogFile.HEADER_BYTES, bytes.length),
                    StandardOpenOption.APPEND);
            server.moveOut(next);
        };
    }

    private static Step set(String settings) {
        return server -> server.set(settings);
    }

    private static Step write(String name, String text) {
        return server -> server.files.write(name, text);
    }

    private static Step damage(String name) {
        return server -> server.files.damage(name, 60);
    }

    private static Step rename(String name, String to) {
        return server -> Files.move(server.files.file(name), server.files.file(to));
    }

    private static Step moveOut(String... names) {
        return server -> server.moveOut(names);
    }
}
