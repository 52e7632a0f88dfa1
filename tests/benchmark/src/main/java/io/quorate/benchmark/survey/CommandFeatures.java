package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.check;
import static io.quorate.benchmark.survey.Fixture.once;

import io.quorate.benchmark.survey.Feature.Measure;
import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.benchmark.survey.Feature.Preparation;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.harness.Command;
import io.quorate.protocol.client.Request;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The commands, from their start to their exit.
final class CommandFeatures {
    private static final Size CONNECTIONS = new Size(5, "connections");
    private static final Size ZNODES = new Size(2_000, "znodes");

    /// A script of both products.
    ///
    /// @param mainClass what ZooKeeper's script runs, after `org.apache.zookeeper.`
    private record Script(String name, String mainClass) {}

    private static final Script STATUS = new Script("zkServer.sh", "client.FourLetterWordMain");
    private static final Script VERSION = new Script("zkServer.sh", "version.VersionInfoMain");
    private static final Script CLI = new Script("zkCli.sh", "ZooKeeperMain");
    private static final Script LOG = new Script("zkTxnLogToolkit.sh", "server.persistence.TxnLogToolkit");
    private static final Script SNAPSHOT = new Script("zkSnapShotToolkit.sh", "server.SnapshotFormatter");
    private static final Script SUMMARY =
            new Script("zkSnapshotRecursiveSummaryToolkit.sh", "server.SnapshotRecursiveSummary");
    private static final Script COMPARER = new Script("zkSnapshotComparer.sh", "server.SnapshotComparer");
    private static final Script CLEANUP = new Script("zkCleanup.sh", "server.PurgeTxnLog");

    private CommandFeatures() {}

    static Stream<Feature> all() {
        return Stream.of(
                command("status", CONNECTIONS, f -> {
                    f.others(f.size);
                    return f.target.product() instanceof Product.Quorate(Path home)
                            ? run(
                                    f,
                                    List.of(home.resolve("bin/quorate") + "", "status", "-s", f.target.connectString()),
                                    "STANDALONE")
                            : status(f);
                }),
                command("zkserver-status", CONNECTIONS, f -> {
                    f.others(f.size);
                    return status(f);
                }),
                command("zkserver-version", CONNECTIONS, f -> {
                    f.others(f.size);
                    return run(f, line(f, VERSION, List.of("version"), List.of()), "ZooKeeper");
                }),
                command(
                        "zkcli-get",
                        new Size(1_000, "bytes"),
                        f -> cli(f, "dataLength = " + f.size, "get", "-s", f.znode(f.size))),
                command(
                        "zkcli-set",
                        new Size(1_000, "bytes"),
                        f -> cli(f, "dataLength = " + f.size, "set", "-s", f.znode(0), "x".repeat(f.size))),
                command(
                        "zkcli-create",
                        new Size(1_000, "bytes"),
                        f -> cli(f, "Created " + f.root, "create", "-s", f.root + "/new-", "x".repeat(f.size))),
                command("zkcli-ls", ZNODES, f -> {
                    f.children(f.size);
                    return cli(f, "child-" + (f.size - 1), "ls", f.root);
                }),
                command(
                        "zkcli-ls-recursive",
                        new Size(200, "znodes"),
                        f -> cli(f, f.children(f.size).getLast(), "ls", "-R", f.root)),
                command("zkcli-deleteall", new Size(200, "znodes"), CommandFeatures::deleteAll),
                command(
                        "log",
                        ZNODES,
                        f -> script(
                                f, LOG, "EOF reached after " + f.size + " txns", DataFiles.log(directory(f), f.size))),
                command(
                        "snapshot",
                        ZNODES,
                        f -> script(f, SNAPSHOT, DataFiles.path(f.size), DataFiles.snapshot(directory(f), f.size))),
                command(
                        "snapshot-summary",
                        ZNODES,
                        f -> script(
                                f,
                                SUMMARY,
                                "children: " + (f.size + 3),
                                DataFiles.snapshot(directory(f), f.size),
                                "/",
                                1)),
                command("snapshot-compare", ZNODES, f -> {
                    Path left = DataFiles.snapshot(directory(f), f.size - 1);
                    Path right = DataFiles.snapshot(directory(f), f.size);
                    return script(f, COMPARER, DataFiles.path(f.size), "-l", left, "-r", right, "-b", 1, "-n", 0);
                }),
                command("cleanup", new Size(10, "snapshots"), CommandFeatures::cleanup));
    }

    private static Feature command(String name, Size size, Preparation preparation) {
        return new Feature("command-" + name, size, Measure.WALL_CLOCK, Setup.PLAIN, preparation);
    }

    private static Operation status(Fixture f) {
        List<String> word = List.of("127.0.0.1", Integer.toString(f.target.port("clientPort")), "srvr", "false");
        return run(f, line(f, STATUS, List.of("status"), word), "Mode: standalone");
    }

    private static Operation cli(Fixture f, String expected, String... command) {
        return script(
                f,
                CLI,
                expected,
                Stream.concat(Stream.of("-server", f.target.connectString()), Stream.of(command))
                        .toArray());
    }

    private static Operation deleteAll(Fixture f) {
        String tree = f.root + "/tree";
        Request create = f.createTree(tree);
        Operation delete = cli(f, "", "deleteall", tree);
        return () -> {
            f.unmeasured(() -> f.session.call(create));
            return delete.run();
        };
    }

    private static Operation cleanup(Fixture f) throws IOException {
        Path data = directory(f);
        Path files = Files.createDirectory(data.resolve("version-2"));
        Files.writeString(data.resolve("zoo.cfg"), "dataDir=" + data + "\n");
        Operation cleanup = run(f, data, line(f, CLEANUP, List.of("-n", "3"), List.of(data.toString(), "-n", "3")), "");
        return () -> {
            f.unmeasured(() -> {
                for (int zxid = 1; zxid <= f.size; zxid++) {
                    DataFiles.snapshot(files, zxid);
                }
            });
            int operations = cleanup.run();
            try (Stream<Path> left = Files.list(files)) {
                check(left.count() == 3, files);
            }
            return operations;
        };
    }

    /// A new directory, which is removed with the server's.
    private static Path directory(Fixture f) throws IOException {
        return Files.createTempDirectory(home(f), "files-");
    }

    private static Path home(Fixture f) {
        return f.target.config().resolveSibling("");
    }

    private static Operation script(Fixture f, Script script, String expected, Object... arguments) {
        List<String> words = Stream.of(arguments).map(Object::toString).toList();
        return run(f, line(f, script, words, words), expected);
    }

    /// @param ofMainClass the arguments that ZooKeeper's script passes on
    private static List<String> line(Fixture f, Script script, List<String> arguments, List<String> ofMainClass) {
        Path scripts = switch (f.target.product()) {
            case Product.Quorate(Path home) -> home.resolve("bin");
            case Product.ZooKeeper zooKeeper -> zooKeeper.scripts();
        };
        if (scripts == null) {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            return Stream.concat(Stream.of(java, "org.apache.zookeeper." + script.mainClass), ofMainClass.stream())
                    .toList();
        }
        return Stream.concat(
                        Stream.of(scripts.toAbsolutePath().resolve(script.name).toString()), arguments.stream())
                .toList();
    }

    private static Operation run(Fixture f, List<String> line, String expected) {
        return run(f, home(f), line, expected);
    }

    /// ZooKeeper's commands use the `logback.xml` of its server.
    ///
    /// @param config the directory of `zoo.cfg`
    private static Operation run(Fixture f, Path config, List<String> line, String expected) {
        Command command = Command.of(line).in(home(f)).with("ZOOCFGDIR", config.toString());
        if (f.target.product() instanceof Product.ZooKeeper zooKeeper) {
            command.with(
                    "CLASSPATH",
                    home(f) + File.pathSeparator + zooKeeper.libraries().resolve("*"));
        }
        return once(() -> {
            Command.Outcome outcome = command.run();
            check(
                    outcome.exitCode() == 0
                            && (outcome.out().contains(expected)
                                    || outcome.err().contains(expected)),
                    outcome);
        });
    }
}
