package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Background;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A server and the shell on the oldest Java that they need, with the options that the scripts choose for it. All
/// other tests run on it with `-Dacceptance.java=HOME`.
final class OldestJavaTest extends OnTestbed {
    private static final int RELEASE = 21;

    private String home = "";

    @BeforeEach
    void find() throws IOException {
        home = System.getProperty(
                "acceptance.oldest.java",
                Archive.installedJava(RELEASE).map(Path::toString).orElse(""));
        assumeTrue(
                !home.isEmpty(),
                () -> "No Java " + RELEASE + " beside the JDK; name one with -Dacceptance.oldest.java=HOME");
    }

    private Command script(String name, String... arguments) {
        return testbed.script(name, List.of(arguments)).with("JAVA_HOME", home);
    }

    @Test
    void aServerServesTheShell() throws Exception {
        int port = Ports.reserve();
        Background server = testbed.start(
                        script("quorate", "server", Integer.toString(port), testbed.directory() + "/data")
                                .with(
                                        "JVMFLAGS",
                                        "-Dzookeeper.4lw.commands.whitelist=srvr,envi -Dzookeeper.admin.enableServer=false"))
                .awaitServing(port);
        assertThat(FourLetterWord.ask(port, "envi")).contains("\njava.version=" + RELEASE + ".");
        String _ = script("zkCli.sh", "-server", "127.0.0.1:" + port, "create", "/kept", "value")
                .run()
                .succeeded();
        assertThat(script("quorate", "shell", "--server", "127.0.0.1:" + port, "get", "/kept")
                        .run()
                        .succeeded())
                .contains("value");
        server.stop();
        assertThat(server.output()).doesNotContain("WARNING: ", "VM warning");
    }

    /// As Kafka's scripts start it.
    @Test
    void anOlderJavaSaysThatItIsTooOld() throws IOException {
        Optional<Path> older = Archive.installedJava(17);
        assumeTrue(older.isPresent(), "No Java 17");
        for (String main : List.of("server.quorum.QuorumPeerMain", "ZooKeeperMain", "client.FourLetterWordMain")) {
            Command.Outcome outcome = Command.of(
                            older.get() + "/bin/java",
                            "-cp",
                            Archive.unpackedOnce() + "/lib/*",
                            "org.apache.zookeeper." + main)
                    .run();

            assertThat(outcome.err())
                    .contains("Quorate needs Java " + RELEASE + " or newer", "is Java 17", "JAVA_HOME");
            assertThat(outcome.exitCode()).isOne();
        }
    }
}
