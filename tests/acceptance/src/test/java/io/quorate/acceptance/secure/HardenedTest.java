package io.quorate.acceptance.secure;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The effects of `hardened=true`.
final class HardenedTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    private Member server;

    @BeforeEach
    void start() throws Exception {
        server = testbed.ensemble(
                        List.of(QUORATE),
                        Map.of(
                                "hardened",
                                "true",
                                "admin.enableServer",
                                "true",
                                "DigestAuthenticationProvider.superDigest",
                                DigestAuthenticationProvider.generateDigest("super:tree")))
                .start()
                .member(1);
    }

    private static void create(ZooKeeper zk, String path) throws Exception {
        String _ = zk.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @Test
    void strangersGetNothingAndTheRootIsForTheSuperUser() throws Exception {
        try (StockClient stranger = StockClient.connect(server)) {
            assertThatThrownBy(() -> stranger.zk().getChildren("/", false)).isInstanceOf(KeeperException.class);
        }
        try (StockClient operator = StockClient.connect(server)) {
            operator.zk().addAuthInfo("digest", "super:tree".getBytes(StandardCharsets.UTF_8));
            create(operator.zk(), "/app");
        }
        try (StockClient alice = StockClient.connect(server)) {
            alice.zk().addAuthInfo("digest", "alice:wonder".getBytes(StandardCharsets.UTF_8));
            create(alice.zk(), "/app/hers");
            assertThatThrownBy(() -> create(alice.zk(), "/hers")).isInstanceOf(KeeperException.NoAuthException.class);
        }
    }

    @Test
    void httpPagesNeedTheToken() throws Exception {
        // The admin port opens a moment after the client port.
        Eventually.holds(server + " shows its pages", () -> {
            try {
                return status("/live", "") == 200;
            } catch (ConnectException _) {
                return false;
            }
        });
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
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.adminPort() + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
