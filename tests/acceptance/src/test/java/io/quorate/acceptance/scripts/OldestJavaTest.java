package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A server and the shell on the oldest Java that they need, with the options that the scripts choose for it. All
/// other tests run on it with `-Dacceptance.java=HOME`.
final class OldestJavaTest {
    private static final String RELEASE = "21";
    private static final Path INSTALLED = Path.of("/usr/lib/jvm");

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private String home = "";

    @BeforeEach
    void find() throws IOException {
        home = System.getProperty("acceptance.oldest.java", installed());
        assumeTrue(
                !home.isEmpty(),
                () -> "No Java " + RELEASE + " in " + INSTALLED + "; name one with -Dacceptance.oldest.java=HOME");
    }

    private static String installed() throws IOException {
        if (!Files.isDirectory(INSTALLED)) {
            return "";
        }
        try (Stream<Path> homes = Files.list(INSTALLED)) {
            return homes.filter(OldestJavaTest::isOldest)
                    .map(Path::toString)
                    .findFirst()
                    .orElse("");
        }
    }

    private static boolean isOldest(Path home) {
        try {
            return Files.isExecutable(home.resolve("bin/java"))
                    && Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"" + RELEASE + ".");
        } catch (IOException _) {
            return false;
        }
    }

    private Command script(String name, String... arguments) {
        return testbed.script(name, List.of(arguments)).with("JAVA_HOME", home);
    }

    @Test
    void aServerServesTheShell() throws Exception {
        int port = Ports.reserve();
        Path log = testbed.directory().resolve("server.log");
        Process server = script("quorate", "server", Integer.toString(port), testbed.directory() + "/data")
                .with("JVMFLAGS", "-Dzookeeper.4lw.commands.whitelist=srvr,envi -Dzookeeper.admin.enableServer=false")
                .startWithLog(log);
        try {
            Eventually.holds(
                    "the server serves", () -> FourLetterWord.ask(port, "srvr").contains("Mode: standalone"));
            assertThat(FourLetterWord.ask(port, "envi")).contains("\njava.version=" + RELEASE + ".");
            String _ = script("zkCli.sh", "-server", "127.0.0.1:" + port, "create", "/kept", "value")
                    .run()
                    .succeeded();
            assertThat(script("quorate", "shell", "--server", "127.0.0.1:" + port, "get", "/kept")
                            .run()
                            .succeeded())
                    .contains("value");
        } finally {
            server.destroy();
            int _ = server.waitFor();
        }
        assertThat(log).content().doesNotContain("WARNING: ", "VM warning");
    }
}
