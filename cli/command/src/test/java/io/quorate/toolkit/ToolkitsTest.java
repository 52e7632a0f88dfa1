package io.quorate.toolkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandRun;
import io.quorate.protocol.txn.SessionMove;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.SnapshotComparer;
import org.apache.zookeeper.server.SnapshotFormatter;
import org.apache.zookeeper.server.SnapshotRecursiveSummary;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.TxnLogToolkit;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.apache.zookeeper.txn.CreateContainerTxn;
import org.apache.zookeeper.txn.CreateSessionTxn;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.ErrorTxn;
import org.apache.zookeeper.txn.SetACLTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnHeader;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Our tools must say of Apache's files what Apache's tools say of them.
final class ToolkitsTest {
    private static final long SESSION = 0x1000abcdL;

    @TempDir
    private Path directory;

    private Path log = Path.of("");
    private Path snapshot = Path.of("");

    /// By default, each of Apache's log files takes 64 MiB.
    @BeforeAll
    static void useSmallLogFiles() {
        FileTxnLog.setPreallocSize(64 * 1024);
    }

    @BeforeEach
    void letApacheWrite() throws Exception {
        byte[] data = "a,b%}".getBytes(UTF_8);
        try (FileTxnLog txns = new FileTxnLog(directory.toFile())) {
            append(txns, 1, OpCode.createSession, new CreateSessionTxn(4000));
            append(txns, 2, OpCode.create, new CreateTxn("/a", data, Ids.OPEN_ACL_UNSAFE, false, 1));
            append(txns, 3, OpCode.create2, new CreateTxn("/a/e", null, Ids.READ_ACL_UNSAFE, true, 1));
            append(txns, 4, OpCode.createContainer, new CreateContainerTxn("/c", data, Ids.OPEN_ACL_UNSAFE, 2));
            append(txns, 5, OpCode.createTTL, new CreateTTLTxn("/t", data, Ids.OPEN_ACL_UNSAFE, 3, 1000));
            append(txns, 6, OpCode.setData, new SetDataTxn("/a", "ü".getBytes(UTF_8), 1));
            append(txns, 7, OpCode.setACL, new SetACLTxn("/a", Ids.CREATOR_ALL_ACL, 1));
            append(txns, 8, OpCode.delete, new DeleteTxn("/a/e,f"));
            append(txns, 9, OpCode.error, new ErrorTxn(-101));
            append(txns, 10, OpCode.closeSession, new CloseSessionTxn(List.of("/a/e")));
            txns.commit();
        }
        log = directory.resolve("log.1");

        DataTree tree = new DataTree();
        for (String path : List.of("/a", "/a/b", "/a/b/c", "/d")) {
            tree.createNode(path, path.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, path.equals("/d") ? SESSION : 0, -1, 7, 8);
        }
        snapshot = writeSnapshot("snapshot.7", tree, Map.of(SESSION, 4000));
    }

    private static void append(FileTxnLog txns, int zxid, int type, Record txn) throws IOException {
        TxnHeader header = new TxnHeader(SESSION, zxid - 1, zxid, 1_700_000_000_000L + zxid, type);
        assertThat(txns.append(new Request(SESSION, zxid - 1, type, header, txn, zxid)))
                .isTrue();
    }

    private static void writeLog(Path folder, int zxid, int type, Record txn) throws IOException {
        try (FileTxnLog txns = new FileTxnLog(folder.toFile())) {
            append(txns, zxid, type, txn);
            txns.commit();
        }
    }

    private Path writeSnapshot(String name, DataTree tree, Map<Long, Integer> sessions) throws IOException {
        Path file = directory.resolve(name);
        new FileSnap(directory.toFile()).serialize(tree, sessions, file.toFile(), true);
        return file;
    }

    private interface Tool {
        void run() throws Exception;
    }

    private static String apache(Tool tool) throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(said, true, UTF_8));
        try {
            tool.run();
        } finally {
            System.setOut(before);
        }
        return said.toString(UTF_8);
    }

    private static String ours(Object command, String... arguments) {
        CommandRun run = CommandRun.of(command, (Object[]) arguments);
        return run.succeeded() + run.err();
    }

    @Test
    void aTerminalExplainsTheTxnOfAMovedSession() throws Exception {
        Path moved = Files.createDirectory(directory.resolve("moved"));
        try (FileTxnLog txns = new FileTxnLog(moved.toFile())) {
            TxnHeader header = new TxnHeader(SESSION, SessionMove.CXID, 1, 1, OpCode.error);
            assertThat(txns.append(new Request(SESSION, SessionMove.CXID, OpCode.error, header, new ErrorTxn(-118), 1)))
                    .isTrue();
            txns.commit();
        }
        String file = moved.resolve("log.1").toString();
        assertThat(ours(new LogCommand(), file)).contains(" error -118\n");
        System.setProperty("quorate.terminal", "true");
        try {
            assertThat(ours(new LogCommand(), file)).contains(" error -118 (no failure: the client has reconnected)\n");
            assertThat(ours(new LogCommand(), log.toString())).contains(" error -101\n");
        } finally {
            System.clearProperty("quorate.terminal");
        }
    }

    @Test
    void aTerminalGetsEscapesAndAPipeTheCharacters() throws Exception {
        String path = "/a\u202eb";
        Path odd = Files.createDirectory(directory.resolve("odd"));
        Record create = new CreateTxn(path, "\u001b[2J".getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, false, 1);
        writeLog(odd, 1, OpCode.create, create);
        DataTree tree = new DataTree();
        tree.createNode(path, new byte[9], Ids.OPEN_ACL_UNSAFE, 0, -1, 7, 8);
        String file = writeSnapshot("odd/snapshot.7", tree, Map.of()).toString();

        assertThat(ours(new LogCommand(), odd + "/log.1")).contains(path);
        System.setProperty("quorate.terminal", "true");
        try {
            assertThat(List.of(
                            ours(new LogCommand(), odd + "/log.1"),
                            ours(new SnapshotCommand(), file),
                            ours(new SnapshotCommand(), "-json", file),
                            ours(new SnapshotCommand(), "--largest", "1", file),
                            ours(new CompareCommand(), "-l", file, "-r", snapshot.toString(), "-b", "1", "-n", "1")))
                    .allSatisfy(text -> assertThat(text).contains("a\\u202eb").doesNotContain("\u202e", "\u001b"));
        } finally {
            System.clearProperty("quorate.terminal");
        }
    }

    /// Apache's tools visit children in the order of their hashes.
    private static List<String> blocks(String text, String beginning) {
        return Arrays.stream(text.split(beginning, -1)).sorted().toList();
    }

    /// Scripts that read this output exist for 3.5 to 3.9, so it stays theirs. 3.10 prints the paths of deletions
    /// without escapes, and decodes the members of a multi.
    @Test
    void aLogIsPrintedAlike() throws Exception {
        String expected = apache(() -> {
            try (TxnLogToolkit toolkit = new TxnLogToolkit(false, false, log.toString(), false)) {
                toolkit.dump(new Scanner(""));
            }
        });

        assertThat(ours(new LogCommand(), log.toString()))
                .isEqualTo(expected.replace("delete /a/e,f", "delete '/a/e%2Cf"));
    }

    @Test
    void ofALogOnlyWhatSomebodyWants() {
        assertThat(ours(new LogCommand(), log.toString(), "--below", "/a/e"))
                .contains("create2 /a/e", "closeSession v{'/a/e}", "after 2 txns that were wanted")
                .doesNotContain("setData");
        assertThat(ours(new LogCommand(), log.toString(), "--below", "/", "--from", "0x6", "--to", "0x8"))
                .contains("setData", "setACL", "delete", "after 3 txns that were wanted");
        assertThat(ours(new LogCommand(), log.toString(), "--session", "0x1")).contains("after 0 txns");
        assertThat(ours(new LogCommand(), log.toString(), "--from", "end")).contains("after 0 txns");
        assertThat(ours(new LogCommand(), log.toString(), "--session", "0x1000abcd", "--to", "0x3"))
                .contains("after 3 txns");
    }

    @Test
    void theLargestZnodesOfASnapshotComeFirst() {
        assertThat(ours(new SnapshotCommand(), snapshot.toString(), "--largest", "2")
                        .lines())
                .extracting(String::strip)
                .containsExactly("6  /a/b/c", "4  /a/b");
    }

    @Test
    void aDamagedLogIsMendedAlike() throws Exception {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(16);
            file.writeLong(42);
        }
        Path copy = Files.copy(log, directory.resolve("copy"));
        String expected = apache(() -> {
            try (TxnLogToolkit toolkit = new TxnLogToolkit(true, false, copy.toString(), true)) {
                toolkit.dump(new Scanner(""));
            }
        });

        assertThat(ours(new LogCommand(), "-r", "-y", log.toString())).startsWith(expected);
        assertThat(ours(new LogCommand(), log + ".fixed")).doesNotContain("CRC").contains("EOF reached after 10 txns.");
        byte[] theirs = Files.readAllBytes(directory.resolve("copy.fixed"));
        byte[] repaired = Files.readAllBytes(directory.resolve("log.1.fixed"));
        assertThat(Arrays.copyOf(theirs, repaired.length)).isEqualTo(repaired);
    }

    private String[] words(String line) {
        return line.replace("LOG", log.toString())
                .replace("SNAPSHOT", snapshot.toString())
                .split(" ", 0);
    }

    private static String ofScript(Object command, String... arguments) {
        return CommandRun.of(
                        command,
                        Stream.concat(Stream.of("--zookeeper-syntax"), Stream.of(arguments))
                                .toArray())
                .succeeded();
    }

    /// Deletes the copies that a tool has written, and returns their names.
    private List<String> takeCopies() throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : List.of("log.1.fixed", "log.1.chopped3", "log.1.chopped4")) {
            if (Files.deleteIfExists(directory.resolve(name))) {
                names.add(name);
            }
        }
        return names;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-dump LOG",
                "-v -v LOG",
                "LOG SNAPSHOT",
                "-c LOG",
                "-z 3 LOG",
                "-d -r -y LOG",
                "--rec -yes --ver LOG",
                "-rvy -- LOG",
                "-d -chop -zxid 3 LOG",
                "LOG -cz 0x3",
                "-ch -z=3 -z4 LOG",
                "--chop --zx=3 LOG"
            })
    void theLogToolkitTakesApachesArguments(String line) throws Exception {
        String expected = apache(() -> TxnLogToolkit.main(words(line)));
        List<String> copies = takeCopies();

        String actual = ofScript(new LogCommand(), words(line));

        assertThat(takeCopies()).isEqualTo(copies);
        assertThat(actual.contains("EOF reached after 10")).isEqualTo(expected.contains("EOF reached after 10"));
    }

    @Test
    void theSnapshotToolkitsTakeApachesArguments() throws Exception {
        for (String line : List.of(
                "-left SNAPSHOT -right=SNAPSHOT -bytes -1 -nodes 2",
                "--le SNAPSHOT --ri SNAPSHOT -b1 -b 7 -n=2 more")) {
            assertThat("Successfully parsed options!\n" + withoutTimes(ofScript(new CompareCommand(), words(line))))
                    .isEqualTo(withoutTimes(apache(() -> SnapshotComparer.main(words(line)))));
        }
        assertThat(blocks(ofScript(new SnapshotCommand(), words("-d -d SNAPSHOT")), "----\n"))
                .isEqualTo(blocks(apache(() -> SnapshotFormatter.main(words("-d -d SNAPSHOT"))), "----\n"));
    }

    @Test
    void aLogCanBeChopped() {
        String _ = ours(new LogCommand(), "-c", "-z", "0x3", log.toString());

        assertThat(ours(new LogCommand(), log + ".chopped3"))
                .contains("zxid 0x3 ")
                .doesNotContain("zxid 0x4 ")
                .endsWith("EOF reached after 3 txns.\n");
    }

    @Test
    void whatIsCutOffBehindTheLastTxnDoesNotMatter() throws Exception {
        byte[] whole = Files.readAllBytes(log);
        int cut = new String(whole, ISO_8859_1).indexOf("/a/e") + 1;
        Path _ = Files.write(log, Arrays.copyOf(whole, cut));

        String _ = ours(new LogCommand(), "-c", "-z", "2", log.toString());

        assertThat(ours(new LogCommand(), log + ".chopped2")).endsWith("EOF reached after 2 txns.\n");
    }

    @Test
    void aSnapshotIsPrintedAlike() throws Exception {
        for (boolean data : new boolean[] {false, true}) {
            String expected = apache(() -> new SnapshotFormatter().run(snapshot.toString(), data, false));
            String actual = data
                    ? ours(new SnapshotCommand(), "-d", snapshot.toString())
                    : ours(new SnapshotCommand(), snapshot.toString());
            assertThat(blocks(actual, "----\n")).isEqualTo(blocks(expected, "----\n"));
        }
    }

    @Test
    void subtreesAreSummedUpAlike() throws Exception {
        for (String depth : List.of("0", "1", "2")) {
            String expected =
                    apache(() -> new SnapshotRecursiveSummary().run(snapshot.toString(), "/", Integer.parseInt(depth)));
            assertThat(blocks(
                            ours(new SnapshotCommand(), "--below", "/", "--depth", depth, snapshot.toString()),
                            "(?m)^(?=-* /)"))
                    .isEqualTo(blocks(expected, "(?m)^(?=-* /)"));
        }
    }

    @Test
    void snapshotsAreComparedAlike() throws Exception {
        DataTree tree = new DataTree();
        for (String path : List.of("/a", "/a-b", "/a-b/x", "/a/b", "/e")) {
            tree.createNode(path, path.repeat(3).getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, 0, -1, 7, 8);
        }
        Path other = writeSnapshot("snapshot.8", tree, Map.of());
        for (String limit : List.of("0", "5", "100")) {
            String[] arguments = {"-l", snapshot.toString(), "-r", other.toString(), "-b", limit, "-n", limit};
            String expected = apache(() -> SnapshotComparer.main(arguments));
            assertThat("Successfully parsed options!\n" + withoutTimes(ours(new CompareCommand(), arguments)))
                    .isEqualTo(withoutTimes(expected));
        }
    }

    private static String withoutTimes(String text) {
        return text.replaceAll("[0-9.]+ seconds", "seconds");
    }

    /// Nobody shall take it for damage that somebody had a larger `jute.maxbuffer`.
    @Test
    @Tag("long")
    void whatIsTooLongForTheToolsIsNotCalledDamaged() throws Exception {
        byte[] data = new byte[65 << 20];
        writeLog(directory, 99, OpCode.setData, new SetDataTxn("/a", data, 1));
        DataTree tree = new DataTree();
        tree.createNode("/a", data, Ids.OPEN_ACL_UNSAFE, 0, -1, 7, 8);
        snapshot = writeSnapshot("snapshot.7", tree, Map.of());

        assertThat(List.of(
                        CommandRun.of(new LogCommand(), directory.resolve("log.63")),
                        CommandRun.of(new SnapshotCommand(), snapshot)))
                .allSatisfy(run -> assertThat(run.refused()).contains("is not damaged", "-Djute.maxbuffer=134217728"));
    }
}
