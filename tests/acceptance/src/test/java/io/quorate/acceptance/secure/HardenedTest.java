package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The effects of `hardened=true`.
final class HardenedTest extends OnTestbed {
    private Member server;

    @BeforeEach
    void start() throws Exception {
        server = testbed.standalone(
                QUORATE,
                Map.of(
                        "hardened",
                        "true",
                        "admin.enableServer",
                        "true",
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest("super:tree")));
    }

    @Test
    void strangersGetNothingAndTheRootIsForTheSuperUser() throws Exception {
        try (StockClient stranger = StockClient.connect(server)) {
            assertThatThrownBy(() -> stranger.zk().getChildren("/", false)).isInstanceOf(KeeperException.class);
        }
        try (StockClient operator = StockClient.connect(server)) {
            operator.zk().addAuthInfo("digest", "super:tree".getBytes(StandardCharsets.UTF_8));
            operator.create("/app");
        }
        try (StockClient alice = StockClient.connect(server)) {
            alice.zk().addAuthInfo("digest", "alice:wonder".getBytes(StandardCharsets.UTF_8));
            alice.create("/app/hers");
            assertThatThrownBy(() -> alice.create("/hers")).isInstanceOf(KeeperException.NoAuthException.class);
        }
    }

    @Test
    void httpPagesNeedTheToken() throws Exception {
        // The admin port opens a moment after the client port.
        Eventually.holds(server + " shows its pages", () -> status("/live", "") == 200);
        var file = server.directory().resolve("data/admin.token");
        String token = Files.readString(file).strip();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(status("/metrics", "")).isEqualTo(401);
        assertThat(status("/metrics", "guess")).isEqualTo(401);
        assertThat(status("/metrics", token)).isEqualTo(200);
        assertThat(status("/console/?token=" + token, "")).isEqualTo(303);
    }

    private int status(String path, String token) throws Exception {
        HttpRequest.Builder request = Http.request(server.adminPort(), path);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return Http.send(request).statusCode();
    }
}
