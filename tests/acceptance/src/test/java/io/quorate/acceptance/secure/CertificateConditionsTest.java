package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A certificate that expires, as a server with the default whitelist shows it.
final class CertificateConditionsTest extends OnTestbed {
    private static final String SENTENCE = "A certificate in the key store of the client port expires in 2 days";

    private final int securePort = Ports.reserve();

    /// Self-signed.
    private static X509Bundle certificate(String name, long hoursLeft) throws Exception {
        return new CertificateBuilder()
                .subject("CN=" + name)
                .setIsCertificateAuthority(true)
                .ecp256()
                .notBefore(Instant.now().minus(Duration.ofDays(1000)))
                .notAfter(Instant.now().plus(Duration.ofHours(hoursLeft)))
                .buildSelfSigned();
    }

    private Path write(String name, String text) throws Exception {
        return Files.writeString(testbed.directory().resolve(name), text);
    }

    private Path writeKeys(long hoursLeft) throws Exception {
        return Authority.write(
                certificate("server", hoursLeft), testbed.directory().resolve("secret-name.pem"));
    }

    private Member start(Path keys, Path trusted) {
        Member server = testbed.standalone(
                QUORATE,
                Map.of(
                        "4lw.commands.whitelist", "srvr",
                        "admin.enableServer", "true",
                        "secureClientPort", Integer.toString(securePort),
                        "ssl.keyStore.location", keys.toString(),
                        "ssl.trustStore.location", trusted.toString()));
        server.awaitAdminServer();
        return server;
    }

    private static String healthForAnotherHost(Member server) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.adminPort())) {
            socket.getOutputStream()
                    .write("GET /health HTTP/1.1\r\nHost: other.example\r\nConnection: close\r\n\r\n".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Test
    void twoDaysLeftAreShownEverywhereUntilTheRenewal() throws Exception {
        // Neither an authority that was renewed counts, nor one that expired long ago.
        Path trusted = write(
                "trusted.pem",
                certificate("renewed", 1).getCertificatePEM()
                        + certificate("renewed", 9_000).getCertificatePEM()
                        + certificate("forgotten", -9_000).getCertificatePEM());
        Member server = start(writeKeys(60), trusted);

        assertThat(server.page("/health")).contains(SENTENCE, "secret-name.pem (CN=server)");
        assertThat(healthForAnotherHost(server))
                .startsWith("HTTP/1.1 200")
                .contains(SENTENCE)
                .doesNotContain("secret-name");
        assertThat(server.ask("cond")).contains(SENTENCE).doesNotContain("secret-name");
        assertThat(server.page("/metrics"))
                .contains(
                        "condition_active{key=\"certificate_expiring\"} 1",
                        "condition_active{key=\"certificate_expired\"} 0",
                        "server_role{key=\"standalone\"} 1");

        Path _ = writeKeys(9_000);
        Eventually.passes(
                "the renewal is seen without a client",
                () -> assertThat(server.ask("cond")).doesNotContain("certificate_"));
    }

    @Test
    void anExpiredKeyIsCriticalButAnExpiredAuthorityAmongValidOnesIsNot() throws Exception {
        Path trusted = write(
                "trusted.pem",
                certificate("old", -60).getCertificatePEM()
                        + certificate("new", 9_000).getCertificatePEM());
        Member server = start(writeKeys(-5), trusted);

        assertThat(server.page("/health"))
                .containsSubsequence(
                        "certificate_expired",
                        "the key store of the client port expired 5 hours ago",
                        "certificate_expiring",
                        "the trust store of the client port expired 2 days ago");
    }
}
