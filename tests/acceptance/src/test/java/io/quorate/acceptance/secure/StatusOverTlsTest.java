package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `zkServer.sh status` where clients are served over TLS alone.
final class StatusOverTlsTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Command zkServer(String verb) {
        return testbed.script("zkServer.sh", verb)
                .with("ZOOCFGDIR", testbed.directory().toString())
                .with("ZOO_LOG_DIR", testbed.directory().toString());
    }

    @Test
    void aServerWithATlsPortAloneSaysItsMode() throws Exception {
        Path directory = testbed.directory();
        var authority = new Authority("authority");
        Path trusted = authority.publish(directory.resolve("trusted.pem"));
        Path own = Authority.write(authority.issue("CN=server"), directory.resolve("server.pem"));
        Path key = Authority.write(authority.issue("CN=operator"), directory.resolve("operator.p12"));
        int port = Ports.reserve();
        Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "secureClientPort=" + port,
                        "ssl.keyStore.location=" + own,
                        "ssl.trustStore.location=" + trusted,
                        "admin.enableServer=false"));
        Process server = zkServer("start-foreground").startWithLog(directory.resolve("server.log"));
        try {
            var client = new TlsClient(authority.issue("CN=client"), authority);
            Eventually.holds(
                    "the server serves", () -> client.send("srvr", port).text().contains("Mode: "));
            Command status = zkServer("status")
                    .with(
                            "CLIENT_JVMFLAGS",
                            "-Dzookeeper.ssl.trustStore.location=" + trusted + " -Dzookeeper.ssl.keyStore.location="
                                    + key + " -Dzookeeper.ssl.keyStore.password=" + Authority.PASSWORD);
            Eventually.holds("status shows the mode", () -> status.run().out().contains("Mode: standalone\n"));

            Outcome unknown = zkServer("status").run();
            assertThat(unknown.exitCode()).isEqualTo(1);
            assertThat(unknown.out())
                    .contains("certificate is not trusted", "CLIENT_JVMFLAGS", "Error contacting service.")
                    .doesNotContain("not running");
        } finally {
            server.destroy();
            int _ = server.waitFor();
        }
    }
}
