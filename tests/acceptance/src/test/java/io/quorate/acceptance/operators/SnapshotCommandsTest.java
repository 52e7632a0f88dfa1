package io.quorate.acceptance.operators;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import io.quorate.model.Zxid;
import io.quorate.storage.RealDisk;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The HTTP commands that need authorization: `snapshot` and `restore`, between Quorate and ZooKeeper, and
/// `shed_connections`.
final class SnapshotCommandsTest extends OnTestbed {
    private static final Map<String, String> SETTINGS =
            Map.of("admin.enableServer", "true", "admin.rateLimiterIntervalInMS", "0");
    private static final byte[] DATA = {1};
    private static final String ALICE = "digest alice:wonder";

    /// Stands for the headers of {@link Member#asOperator}.
    private static final String OPERATOR = "operator";

    private final HttpClient http = testbed.closing(HttpClient.newHttpClient());

    private Member alone(Flavor flavor, String... more) {
        var settings = new HashMap<>(SETTINGS);
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        Member member = testbed.standalone(flavor, settings);
        member.awaitAdminServer();
        return member;
    }

    private HttpResponse<byte[]> send(Member member, String command, String authorization, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        request.uri(URI.create("http://127.0.0.1:" + member.adminPort() + "/commands/" + command));
        if (authorization.equals(OPERATOR)) {
            member.asOperator("/")
                    .build()
                    .headers()
                    .map()
                    .forEach((name, values) -> request.header(name, values.getFirst()));
        } else if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return http.send(request.build(), BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> snapshot(Member member, String authorization) throws Exception {
        return send(member, "snapshot", authorization, HttpRequest.newBuilder().GET());
    }

    private byte[] snapshot(Member member) throws Exception {
        HttpResponse<byte[]> answer = snapshot(member, OPERATOR);
        assertThat(answer.statusCode()).as(text(answer)).isEqualTo(200);
        assertThat(answer.headers().firstValue("snapshot_size")).contains(Integer.toString(answer.body().length));
        assertThat(answer.headers().firstValue("last_zxid").orElseThrow()).startsWith("0x");
        return answer.body();
    }

    private HttpResponse<byte[]> post(Member member, String command, String authorization, byte[] body)
            throws Exception {
        return send(member, command, authorization, HttpRequest.newBuilder().POST(BodyPublishers.ofByteArray(body)));
    }

    private HttpResponse<byte[]> restore(Member member, byte[] snapshot) throws Exception {
        return post(member, "restore", OPERATOR, snapshot);
    }

    private static String text(HttpResponse<byte[]> answer) {
        return new String(answer.body(), 0, Math.min(answer.body().length, 1000), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @MethodSource(Variants.FLAVOR_PAIRS)
    void aStateGoesFromOneServerToAnother(Flavor from, Flavor to) throws Exception {
        Member source = alone(from);
        TreeImage image;
        byte[] snapshot;
        try (StockClient client = StockClient.connect(source)) {
            Flood.create(client.zk(), "/flood", 1000);
            image = TreeImage.of(client.zk());
            snapshot = snapshot(source);
        }
        // Quorate is killed below.
        Member target = testbed.ensemble(List.of(to), SETTINGS).member(1);
        (to == QUORATE ? target.asProcess() : target).start();
        target.awaitServing();
        target.awaitAdminServer();
        HttpResponse<byte[]> answer = restore(target, snapshot);
        assertThat(answer.statusCode()).as(text(answer)).isEqualTo(200);
        assertThat(text(answer)).contains("\"last_zxid\" : ", "\"command\" : \"restore\"", "\"error\" : null");
        assertThat(TreeImage.through(target).differences(image)).isEmpty();
        if (to == QUORATE) {
            target.kill();
            target.start();
            target.awaitServing();
            assertThat(TreeImage.through(target).differences(image))
                    .as("after the power has failed")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "snappy"})
    void compressedSnapshotsAreRestoredAsWell(String method) throws Exception {
        Member server = alone(QUORATE, "snapshot.compression.method", method);
        try (StockClient client = StockClient.connect(server)) {
            client.create("/kept", DATA);
            byte[] snapshot = snapshot(server);
            client.create("/lost", DATA);
            assertThat(restore(server, snapshot).statusCode()).isEqualTo(200);
        }
        assertThat(TreeImage.through(server).znodes()).containsKey("/kept").doesNotContainKey("/lost");
    }

    @Test
    void aSecondUploadErasesNoWriteUnlessItIsForced() throws Exception {
        Member server = alone(QUORATE);
        byte[] snapshot = snapshot(server);
        assertThat(text(restore(server, snapshot))).contains("\"error\" : null");
        assertThat(text(restore(server, snapshot))).contains("\"error\" : null");
        StockClient.createThrough(server, "/since");
        server.stop();
        server.configure("admin.rateLimiterIntervalInMS=300000");
        server.start();
        server.awaitServing();
        server.awaitAdminServer();

        HttpResponse<byte[]> again = restore(server, snapshot);
        assertThat(TreeImage.through(server).znodes()).containsKey("/since");
        assertThat(again.statusCode()).isEqualTo(409);
        assertThat(text(again)).contains("?force=true");

        assertThat(text(post(server, "restore?force=true", OPERATOR, snapshot))).contains("\"restored\" : true");
        assertThat(TreeImage.through(server).znodes()).doesNotContainKey("/since");
    }

    @Test
    void aClientGoesOnWithItsSessionAndItsEphemeralZnode() throws Exception {
        Member server = alone(QUORATE);
        try (StockClient client = StockClient.connect(server)) {
            ZooKeeper zk = client.zk();
            client.create("/here", CreateMode.EPHEMERAL);
            long session = zk.getSessionId();
            byte[] snapshot = snapshot(server);
            client.create("/lost", DATA);
            assertThat(restore(server, snapshot).statusCode()).isEqualTo(200);

            Eventually.holds("the client is back, and sees the older state", () -> zk.exists("/lost", false) == null);
            assertThat(zk.getSessionId()).isEqualTo(session);
            assertThat(zk.exists("/here", false).getEphemeralOwner()).isEqualTo(session);
            client.create("/next", DATA);
        }
        Eventually.holds(
                "the znode goes with its session",
                () -> !TreeImage.through(server).znodes().containsKey("/here"));
    }

    @Test
    void aDamagedSnapshotIsRejectedAndChangesNothing() throws Exception {
        Member server = alone(QUORATE);
        byte[] snapshot;
        try (StockClient client = StockClient.connect(server)) {
            Flood.create(client.zk(), "/flood", 100);
            snapshot = snapshot(server);
            client.create("/since", DATA);
        }
        TreeImage image = TreeImage.through(server);
        byte[] flipped = snapshot.clone();
        flipped[flipped.length / 2] ^= 1;
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            gzip.write(snapshot);
        }
        List<byte[]> damaged = List.of(
                flipped,
                Arrays.copyOf(snapshot, snapshot.length / 2),
                Arrays.copyOf(snapshot, snapshot.length - 3),
                Arrays.copyOf(snapshot, snapshot.length + 3),
                Arrays.copyOf(compressed.toByteArray(), compressed.size() - 3),
                "no snapshot at all".getBytes(StandardCharsets.US_ASCII),
                new byte[0]);
        for (byte[] body : damaged) {
            HttpResponse<byte[]> answer = restore(server, body);
            assertThat(answer.statusCode()).isEqualTo(500);
            assertThat(text(answer)).contains("is not a complete snapshot, so nothing was changed: ");
        }
        assertThat(TreeImage.through(server).differences(image)).isEmpty();
        assertThat(server.page("/commands/monitor")).contains("\"restore_error_count\" : " + damaged.size());
    }

    @Test
    void commandsNeedAllPermissionsOnTheRoot() throws Exception {
        Member server = alone(QUORATE);
        assertThat(snapshot(server, "").statusCode()).isEqualTo(401);
        assertThat(text(snapshot(server, ""))).contains("Auth info is missing for the command");
        assertThat(text(snapshot(server, "bearer x"))).contains("Not authenticated");
        try (StockClient client = StockClient.connect(server)) {
            Id alice = new Id("digest", DigestAuthenticationProvider.generateDigest("alice:wonder"));
            // The client calls `contains(null)`, which immutable lists reject.
            var acl = new ArrayList<>(List.of(new ACL(Perms.ALL, alice), new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE)));
            client.zk().setACL("/", acl, -1);
        }
        HttpResponse<byte[]> refused = snapshot(server, "digest alice:wander");
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(text(refused)).contains("Not authorized");
        assertThat(snapshot(server, "ip").statusCode()).isEqualTo(403);
        assertThat(post(server, "restore", ALICE, snapshot(server, ALICE).body())
                        .statusCode())
                .isEqualTo(200);
        assertThat(shed(server, "ip", "{\"percentage\": 100}").statusCode()).isEqualTo(403);
    }

    @Test
    void clientsAreSentAwayAndComeBackWithTheirSessions() throws Exception {
        Member server = alone(QUORATE);
        try (StockClient client = StockClient.connect(server)) {
            long session = client.zk().getSessionId();
            assertThat(text(shed(server, OPERATOR, "{\"percentage\": 0}"))).contains("\"connections_shed\" : 0,");
            assertThat(text(shed(server, OPERATOR, "{\"percentage\": 100}")))
                    .contains("\"connections_shed\" : 1,", "\"percentage_requested\" : 100,", "\"error\" : null");
            Eventually.holds("the client is back", () -> client.zk().exists("/zookeeper", false) != null);
            assertThat(client.zk().getSessionId()).isEqualTo(session);
        }
        for (String wrong : List.of("", "{}", "{", "{\"percentage\": 101}", "{\"percentage\": -1}", "[100]")) {
            assertThat(shed(server, OPERATOR, wrong).statusCode()).as(wrong).isEqualTo(400);
        }
    }

    private HttpResponse<byte[]> shed(Member member, String authorization, String body) throws Exception {
        return post(member, "shed_connections", authorization, body.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void bothAreLimitedAndCanBeSwitchedOff() throws Exception {
        Member limited = alone(QUORATE, "admin.rateLimiterIntervalInMS", "300000");
        byte[] snapshot = snapshot(limited);
        assertThat(snapshot(limited, OPERATOR).statusCode()).isEqualTo(429);
        assertThat(restore(limited, snapshot).statusCode()).isEqualTo(200);
        assertThat(restore(limited, snapshot).statusCode()).isEqualTo(429);
        assertThat(limited.page("/commands/monitor"))
                .contains("\"snapshot_rate_limited_count\" : 1", "\"restore_rate_limited_count\" : 1");

        Member off = alone(QUORATE, "admin.snapshot.enabled", "false", "admin.restore.enabled", "false");
        assertThat(snapshot(off, OPERATOR).statusCode()).isEqualTo(503);
        assertThat(restore(off, snapshot).statusCode()).isEqualTo(503);
    }

    /// ZooKeeper's documented procedure.
    private byte[] restoreOnEachMember(Ensemble ensemble) throws Exception {
        ensemble.members().forEach(Member::awaitAdminServer);
        byte[] snapshot;
        try (StockClient client = StockClient.connect(ensemble.leader())) {
            client.create("/kept", DATA);
            client.create("/kept/lock", CreateMode.EPHEMERAL);
            snapshot = snapshot(ensemble.leader());
            client.create("/lost", DATA);
        }
        List<Member> leaderLast = new ArrayList<>(ensemble.followers());
        leaderLast.add(ensemble.leader());
        for (Member member : leaderLast) {
            HttpResponse<byte[]> answer = restore(member, snapshot);
            assertThat(answer.statusCode()).as(text(answer)).isEqualTo(200);
            assertThat(text(answer)).contains("\"last_zxid\" : ");
        }
        return snapshot;
    }

    private static void assertRestored(Ensemble ensemble) throws Exception {
        ensemble.awaitServing();
        for (Member member : ensemble.members()) {
            assertThat(TreeImage.through(member).znodes()).containsKey("/kept").doesNotContainKey("/lost");
        }
    }

    @Test
    void anEnsembleIsRestoredIfEachMemberGetsTheSnapshot() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, SETTINGS).start();
        byte[] snapshot = restoreOnEachMember(ensemble);
        assertRestored(ensemble);

        StockClient.createThrough(ensemble.leader(), "/lost");
        List<Integer> statuses = new ArrayList<>();
        for (Member member : ensemble.members()) {
            statuses.add(restore(member, snapshot).statusCode());
            assertThat(TreeImage.through(member).znodes())
                    .as("the write since the restore")
                    .containsKey("/lost");
        }
        assertThat(statuses)
                .as("the member that has restored asks for force=true")
                .containsExactlyInAnyOrder(200, 200, 409);

        HttpResponse<byte[]> forced = post(ensemble.leader(), "restore?force=true", OPERATOR, snapshot);
        assertThat(forced.statusCode()).as(text(forced)).isEqualTo(200);
        assertRestored(ensemble);
    }

    @Test
    void aNewEnsembleContinuesAfterTheZxidsOfTheSnapshotAndCanBeBackedUp() throws Exception {
        Member source = alone(QUORATE);
        // Each restore begins an epoch.
        for (int i = 0; i < 6; i++) {
            assertThat(restore(source, snapshot(source)).statusCode()).isEqualTo(200);
        }
        StockClient.createThrough(source, "/old");
        Ensemble ensemble = testbed.ensemble(3, QUORATE, SETTINGS).start();
        Member member = ensemble.leader();
        member.awaitAdminServer();

        assertThat(restore(member, snapshot(source)).statusCode()).isEqualTo(200);

        assertThat(testbed.quorate("backup", testbed.directory().resolve("backup"), "--config", member.config())
                        .succeeded())
                .contains("Complete up to");
        ensemble.awaitServing();
        try (StockClient client = StockClient.connect(member)) {
            client.create("/new", DATA);
            assertThat(client.zk().exists("/new", false).getCzxid())
                    .isGreaterThan(client.zk().exists("/old", false).getCzxid());
        }

        Path last = testbed.directory().resolve("snapshot");
        SnapshotFile.write(
                new RealDisk(), last, Tree.initial().withZxid(Zxid.of(Integer.MAX_VALUE, 1)), SnapshotForm.PLAIN);
        assertThat(text(restore(member, Files.readAllBytes(last)))).contains("too few epochs", "nothing was changed");
    }

    @Test
    @Tag("long")
    void zooKeeperAcceptsTheSameProcedureAndNeedsAQuorumForIt() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, APACHE, SETTINGS).start();
        byte[] snapshot = restoreOnEachMember(ensemble);
        Member last = ensemble.leader();
        ensemble.allExcept(last).forEach(Member::stop);
        Eventually.holds("it has lost its quorum", () -> last.mode().isEmpty());
        HttpResponse<byte[]> answer = restore(last, snapshot);
        assertThat(text(answer)).contains("not currently serving requests");
        assertThat(answer.statusCode()).isEqualTo(200);
    }

    /// A control, which runs no code of Quorate.
    @Test
    @Tag("long")
    void apachesServerRefusesInTheSameWay() throws Exception {
        Member server = alone(APACHE);
        assertThat(snapshot(server, "").statusCode()).isEqualTo(401);
        assertThat(restore(server, new byte[] {1, 2, 3}).statusCode()).isEqualTo(500);
    }
}
