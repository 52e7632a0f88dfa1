package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.EtcdGateway;
import io.quorate.harness.Command;
import io.quorate.harness.Mode;
import io.quorate.harness.ProcessReaper;
import io.quorate.harness.ServerFiles;
import io.quorate.harness.Srvr;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One of the server implementations that are compared. Each JVM runs with the options of its own start script, plus
/// the user's `SERVER_JVMFLAGS` and `JVMFLAGS`.
public sealed interface ServerUnderTest {
    String name();

    /// Additional lines of `zoo.cfg`: `key=value`, or only the key of a port, which then gets a free port. With
    /// `secureClientPort`, the clients use TLS.
    default List<String> settings() {
        return List.of();
    }

    default boolean hasTlsClients() {
        return settings().contains("secureClientPort");
    }

    /// The command that starts a server. It must run in the server's directory.
    ///
    /// @param options additional options without blanks, for the JVM or for etcd
    Command server(ServerFiles files, int heapMegabytes, List<String> options) throws IOException;

    /// The role and the version of the server with this client port. Empty unless it is serving.
    default Optional<Srvr> ask(int clientPort) {
        return Srvr.ask(clientPort);
    }

    /// A build of Quorate, started by its own script.
    ///
    /// @param home an unpacked distribution
    record Quorate(String name, Path home, List<String> settings) implements ServerUnderTest {
        @Override
        public Command server(ServerFiles files, int heapMegabytes, List<String> jvmOptions) {
            // Not ZOO_LOG_DIR, which older builds ignore.
            String flags = String.join(" ", withCommonOptions(jvmOptions)) + " -Dzookeeper.log.dir=.";
            return Command.of(
                            home.resolve("bin/quorate").toString(),
                            "server",
                            files.config().toString())
                    .with("ZK_SERVER_HEAP", Integer.toString(heapMegabytes))
                    .with("SERVER_JVMFLAGS", flags);
        }
    }

    /// Apache ZooKeeper, without its admin server.
    ///
    /// @param libraries the directory of its jars
    record Apache(String name, Path libraries, List<String> settings) implements ServerUnderTest {
        public static final String NAME = "Apache";

        /// Level INFO on standard output, as in ZooKeeper's distribution. Without a file, Logback logs everything.
        private static final String LOGBACK = """
                <configuration>
                  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder>
                      <pattern>%d{ISO8601} %-5p [%t:%c{1}] - %m%n</pattern>
                    </encoder>
                  </appender>
                  <root level="INFO">
                    <appender-ref ref="CONSOLE"/>
                  </root>
                </configuration>
                """;

        @Override
        public Command server(ServerFiles files, int heapMegabytes, List<String> jvmOptions) throws IOException {
            List<String> own = List.of(
                    "-Xmx" + heapMegabytes + "m",
                    "-Dzookeeper.admin.enableServer=false",
                    "-Dlogback.configurationFile="
                            + Files.writeString(files.directory().resolve("logback.xml"), LOGBACK));
            String main = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
            return java(own, jvmOptions, libraries + File.separator + "*", main, files);
        }
    }

    /// The minimal server of the package `floor`.
    ///
    /// @param classPath the class path of this module
    record Floor(String classPath) implements ServerUnderTest {
        public static final String NAME = "floor";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Command server(ServerFiles files, int heapMegabytes, List<String> jvmOptions) {
            String main = "io.quorate.benchmark.floor.FloorMain";
            // Most of its code runs once per batch, and would otherwise be compiled after the warm-up.
            List<String> own = List.of("-XX:+UseSerialGC", "-XX:CompileThresholdScaling=0.1");
            return java(own, jvmOptions, classPath, main, files);
        }
    }

    /// etcd, with default settings except for its quota.
    record Etcd(Path program) implements ServerUnderTest {
        public static final String NAME = "etcd";

        /// The recommended maximum. The history of one long measurement with large values exceeds the default of 2 GiB.
        private static final String QUOTA = "--quota-backend-bytes=" + (8L << 30);

        /// @param path directories, as in the variable `PATH`
        public static Optional<Etcd> find(String path) {
            return Stream.of(path.split(File.pathSeparator, -1))
                    .map(directory -> Path.of(directory, NAME).toAbsolutePath())
                    .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                    .map(Etcd::new)
                    .findFirst();
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Command server(ServerFiles files, int heapMegabytes, List<String> options) {
            // The token can be any text, so it carries the marker.
            var command = new ArrayList<>(List.of(
                    program.toString(), "--data-dir=data", QUOTA, "--initial-cluster-token=" + ProcessReaper.MARKER));
            command.addAll(options);
            return Command.of(command);
        }

        @Override
        public Optional<Srvr> ask(int clientPort) {
            try (var gateway = new EtcdGateway()) {
                return Optional.of(gateway.status(Endpoint.plain(EnsembleLayout.local(clientPort))))
                        .filter(EtcdGateway.Status::hasLeader)
                        .map(status -> new Srvr(status.leads() ? Mode.LEADER : Mode.FOLLOWER, status.version()));
            } catch (IOException _) {
                return Optional.empty();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
    }

    private static Command java(
            List<String> defaults, List<String> jvmOptions, String classPath, String mainClass, ServerFiles files) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(defaults);
        command.addAll(withCommonOptions(jvmOptions));
        command.addAll(List.of("-cp", classPath, mainClass, files.config().toString()));
        return Command.of(command);
    }

    private static List<String> withCommonOptions(List<String> jvmOptions) {
        return Stream.of(userOptions(), jvmOptions, List.of(ProcessReaper.MARKER))
                .flatMap(List::stream)
                .toList();
    }

    /// The user's JVM options, split at blanks as the start scripts do.
    static List<String> userOptions() {
        return Stream.of("SERVER_JVMFLAGS", "JVMFLAGS")
                .map(System.getenv()::get)
                .filter(flags -> flags != null && !flags.isBlank())
                .flatMap(flags -> Arrays.stream(flags.strip().split("\\s+")))
                .toList();
    }
}
