package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `zkServer.sh status` where clients are served over TLS alone.
final class StatusOverTlsTest extends OnTestbed {
    private Command zkServer(String verb) {
        return testbed.script("zkServer.sh", verb)
                .with("ZOOCFGDIR", testbed.directory().toString())
                .with("ZOO_LOG_DIR", testbed.directory().toString());
    }

    @Test
    @Tag("long")
    void aServerWithATlsPortAloneSaysItsMode() throws Exception {
        Path directory = testbed.directory();
        TlsFiles tls = TlsFiles.in(directory);
        Path trusted = tls.trustStore();
        Path key = Authority.write(tls.authority().issue("CN=operator"), directory.resolve("operator.p12"));
        Path config = Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "secureClientPort=" + Ports.reserve(),
                        "secureClientPortAddress=127.0.0.1",
                        "ssl.keyStore.location=" + tls.keyStore(),
                        "ssl.trustStore.location=" + trusted,
                        "admin.enableServer=false"));
        testbed.closing(Server.start(ConfigReader.read(List.of(config.toString()), new Properties()), _ -> {}));

        Command status = zkServer("status")
                .with(
                        "CLIENT_JVMFLAGS",
                        String.join(" ", Flavor.JVM_FLAGS) + " -Dzookeeper.ssl.trustStore.location=" + trusted
                                + " -Dzookeeper.ssl.keyStore.location=" + key + " -Dzookeeper.ssl.keyStore.password="
                                + Authority.PASSWORD);
        Eventually.holds("status shows the mode", () -> status.run().out().contains("Mode: standalone\n"));

        Outcome unknown = zkServer("status").run();
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.out())
                .contains("certificate is not trusted", "CLIENT_JVMFLAGS", "Error contacting service.")
                .doesNotContain("not running");
    }
}
