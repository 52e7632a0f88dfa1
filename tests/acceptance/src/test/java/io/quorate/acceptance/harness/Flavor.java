package io.quorate.acceptance.harness;

import io.quorate.harness.Command;
import io.quorate.harness.Leash;
import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whose server it is.
public enum Flavor {
    /// Ours, from the archive, started the way operators start it.
    QUORATE("Quorate") {
        @Override
        Command command(Path config) {
            String script = Archive.unpackedOnce().resolve("bin/zkServer.sh").toString();
            return marked(Command.of(script, "start-foreground", config.toString()))
                    .with("ZK_SERVER_HEAP", HEAP_MIB)
                    .with("ZOO_LOG_DIR", config.resolveSibling("logs").toString())
                    .with("JMXDISABLE", "true");
        }
    },

    /// The one that others are used to, from the jars of the tests' class path.
    APACHE("3.10.0") {
        @Override
        Command command(Path config) {
            URL logging = Objects.requireNonNull(Flavor.class.getResource("/logback-apache.xml"));
            return ofApache(config, List.of("-Dlogback.configurationFile=" + logging), jarsOfTests(""));
        }
    },

    /// Older ones, each from its own jars. They know neither properties nor keys that came later.
    APACHE_3_9("3.9.7"),
    APACHE_3_8("3.8.6"),
    APACHE_3_7("3.7.2"),
    APACHE_3_6("3.6.4"),
    APACHE_3_5("3.5.10"),
    APACHE_3_4("3.4.14");

    private static final String HEAP_MIB = "192";
    private static final String MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

    /// Several of these share a small machine: few threads, quick starts and little memory come first.
    static final List<String> JVM_FLAGS = List.of(
            Leash.MARK,
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Xss512k",
            // Fewer page faults.
            "-XX:+UseTransparentHugePages",
            // What was hot in the rehearsal is compiled at once, which takes longer than these servers live. Java 21
            // does not know it.
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTReplayTraining");

    private final String version;

    Flavor(String version) {
        this.version = version;
    }

    /// As people call it.
    public String title() {
        return this == QUORATE ? version : "Apache " + version;
    }

    /// Whether tests can ask it for the digests of its tree. Older ones need an HTTP server that is not in the jars
    /// here.
    public boolean tellsDigests() {
        return this == QUORATE || this == APACHE;
    }

    /// Only these two are on the test class path.
    boolean canBeEmbedded() {
        return this == QUORATE || this == APACHE;
    }

    Command command(Path config) {
        // Between servers TLS takes Netty.
        String jars = JavaClient.jars(List.of(version, "servers")) + File.pathSeparator + jarsOfTests("netty-");
        return ofApache(config, List.of(), jars);
    }

    /// Without folders, which a JVM cannot keep the classes of.
    private static String jarsOfTests(String prefix) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> entry.endsWith(".jar")
                        && Path.of(entry).getFileName().toString().startsWith(prefix))
                .collect(Collectors.joining(File.pathSeparator));
    }

    Command ofApache(Path config, List<String> more, String classPath) {
        var words = new ArrayList<String>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(JVM_FLAGS);
        // The first to end keeps the classes that it has loaded, which saves the others a third of their start.
        words.add("-XX:+AutoCreateSharedArchive");
        words.add("-XX:SharedArchiveFile="
                + Archive.TARGET.resolve("apache-" + version + ".jsa").toAbsolutePath());
        words.addAll(List.of("-Xshare:auto", "-Xlog:cds=off", "-Xlog:cds+dynamic=off", "-Xlog:class+path=off"));
        words.addAll(more);
        words.addAll(List.of(
                "-Xmx" + HEAP_MIB + "m",
                "--sun-misc-unsafe-memory-access=allow",
                "--enable-native-access=ALL-UNNAMED",
                "-Dzookeeper.jmx.log4j.disable=true",
                "-cp",
                classPath,
                MAIN,
                config.toString()));
        return Command.of(words);
    }

    /// Has the scripts of the archive start JVMs that are small, and that end with the JVM of the
    /// tests.
    public static Command marked(Command command) {
        String flags = String.join(" ", JVM_FLAGS);
        return command.with("SERVER_JVMFLAGS", flags).with("CLIENT_JVMFLAGS", flags);
    }

    /// Ours, unless tests are run with `-Dacceptance.flavor=APACHE`, to see what they expect confirmed.
    public static Flavor underTest() {
        return valueOf(System.getProperty("acceptance.flavor", QUORATE.name()));
    }
}
