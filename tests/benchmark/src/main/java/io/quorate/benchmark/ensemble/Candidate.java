package io.quorate.benchmark.ensemble;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// One of the servers that are compared: how a process of it is started. Each comes with the JVM options that its own
/// start script gives it, and with those that the user has put into `SERVER_JVMFLAGS` and `JVMFLAGS`.
public sealed interface Candidate {
    String name();

    /// What its configuration says besides what all servers have: each `key=value`, or the key of a port alone, which
    /// is then one that is free. With `secureClientPort` its clients speak TLS.
    default List<String> settings() {
        return List.of();
    }

    /// The command of a server with this configuration.
    ProcessBuilder server(ServerFiles files, int heapMegabytes) throws IOException;

    /// A build of Quorate, started by its own script.
    ///
    /// @param home an unpacked distribution
    record Quorate(String name, Path home, List<String> settings) implements Candidate {
        @Override
        public ProcessBuilder server(ServerFiles files, int heapMegabytes) {
            var builder = new ProcessBuilder(
                    home.resolve("bin/quorate").toString(),
                    "server",
                    files.config().toString());
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().put("ZK_SERVER_HEAP", Integer.toString(heapMegabytes));
            // As `zkServer.sh` says where logs go: here, to the server's own directory, in which it is started.
            builder.environment().merge("SERVER_JVMFLAGS", "-Dzookeeper.log.dir=.", (had, more) -> had + " " + more);
            return builder;
        }
    }

    /// Apache ZooKeeper, without its HTTP server, which needs a port and has no counterpart here.
    ///
    /// @param libraries the directory of its jars
    record Apache(String name, Path libraries, List<String> settings) implements Candidate {
        public static final String NAME = "Apache";

        @Override
        public ProcessBuilder server(ServerFiles files, int heapMegabytes) throws IOException {
            files.writeLogback();
            return java(
                    libraries + File.separator + "*",
                    "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                    files,
                    "-Xmx" + heapMegabytes + "m",
                    "-Dzookeeper.admin.enableServer=false",
                    "-Dlogback.configurationFile=" + files.logback());
        }
    }

    /// A server that does nothing but answer: see the package `floor`.
    ///
    /// @param classPath of this module
    record Floor(String classPath) implements Candidate {
        public static final String NAME = "floor";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public ProcessBuilder server(ServerFiles files, int heapMegabytes) {
            return java(classPath, "io.quorate.benchmark.floor.FloorMain", files, "-XX:+UseSerialGC");
        }
    }

    private static ProcessBuilder java(String classPath, String mainClass, ServerFiles files, String... options) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.addAll(userOptions());
        command.addAll(List.of("-cp", classPath, mainClass, files.config().toString()));
        return new ProcessBuilder(command);
    }

    /// As the start scripts of both kinds read them: separated by blanks.
    static List<String> userOptions() {
        return Stream.of("SERVER_JVMFLAGS", "JVMFLAGS")
                .map(System.getenv()::get)
                .filter(flags -> flags != null && !flags.isBlank())
                .flatMap(flags -> Arrays.stream(flags.strip().split("\\s+")))
                .toList();
    }
}
