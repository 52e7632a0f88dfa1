package io.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.CreateMode;
import io.quorate.harness.Ports;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The console's API opens, shows and loses nothing that the visitor has not asked for.
@Timeout(120)
final class ZnodeSafetyTest {
    private static final String JAAS_FILE = "java.security.auth.login.config";
    private static final String ALICE = "alice:wonder";
    private static final List<Acl> OWN = List.of(new Acl(Acl.ALL, new Identity(Identity.AUTH, "")));

    private static Server server;
    private static int adminPort;
    private static Client alice;
    private static HttpClient browser;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path jaas = Files.writeString(
                directory.resolve("jaas.conf"),
                "Visitors { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka=\"broker\"; };");
        System.setProperty(JAAS_FILE, jaas.toString());
        Configuration.setConfiguration(null);
        adminPort = Ports.reserve();
        Path file = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverPort=%d
                console.changes=true
                extendedTypesEnabled=true
                authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
                sasl.serverconfig=Visitors
                forceSync=no
                """.formatted(directory, adminPort));
        server = Server.start(ConfigReader.read(List.of(file.toString()), new Properties()), _ -> {});
        alice = connect(ALICE);
        browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        browser.close();
        alice.close();
        server.close();
        System.clearProperty(JAAS_FILE);
        Configuration.setConfiguration(null);
    }

    private static Client connect(String credentials) throws InterruptedException {
        Client client =
                Client.open(ClientSettings.of(ConnectString.parse("127.0.0.1:" + server.clientPort())), _ -> {});
        assertThat(client.awaitConnected(60_000).isConnected()).isTrue();
        Client.await(client.addAuth("digest", credentials.getBytes(UTF_8)));
        return client;
    }

    /// @param request the method and the route
    /// @return the status, a blank and the body
    private static String send(String credentials, String request, String body) throws Exception {
        String[] words = request.split(" ", 2);
        HttpRequest.Builder builder = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + adminPort + "/console/api/" + words[1]))
                .header("x-quorate-console", "1")
                .method(words[0], HttpRequest.BodyPublishers.ofString(body));
        if (!credentials.isEmpty()) {
            builder.header("authorization", "digest " + URLEncoder.encode(credentials, UTF_8));
        }
        HttpResponse<String> response = browser.send(builder.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private static String send(String request) throws Exception {
        return send("", request, "");
    }

    private static String field(String name, String reply) {
        return Pattern.compile("\"" + name + "\" : \"([^\"]*)\"")
                .matcher(reply)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(reply))
                .group(1);
    }

    /// @return the czxid
    private static String create(String path, @Nullable String data, List<Acl> acl, CreateMode mode)
            throws InterruptedException {
        byte[] bytes = data == null ? null : data.getBytes(UTF_8);
        long ttlMillis = mode == CreateMode.PERSISTENT_WITH_TTL ? 3_600_000 : 0;
        return "0x"
                + Long.toHexString(Client.await(alice.create(path, bytes, acl, mode, ttlMillis))
                        .stat()
                        .czxid());
    }

    private static String create(String path, String data, List<Acl> acl) throws InterruptedException {
        return create(path, data, acl, CreateMode.PERSISTENT);
    }

    private static void delete(String path) throws InterruptedException {
        Client.await(alice.delete(path, Client.ANY_VERSION));
    }

    private static String data(String path) throws InterruptedException {
        return new String(Client.await(alice.getData(path, false)).data(), UTF_8);
    }

    @Test
    void aDeletedZnodeReturnsWithItsLastAclAndItsType() throws Exception {
        String zxid = create("/restored", "secret", Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL);
        Client.await(alice.setAcl("/restored", OWN, -1));
        List<Acl> acl = Client.await(alice.getAcl("/restored")).acl();
        delete("/restored");
        String restore = "POST restore?path=/restored&zxid=" + zxid;

        assertThat(send("", restore, "secret")).startsWith("409");
        assertThat(send(ALICE, restore, "secret")).startsWith("200");

        assertThat(Client.await(alice.getAcl("/restored")).acl()).isEqualTo(acl);
        assertThat(send(ALICE, "GET export?path=/restored", "")).contains("\"secret\"", "\"ttl\" : 3600000");
    }

    @Test
    void aRestoreCreatesNoParentNoEphemeralAndFillsNoOpenSuccessor() throws Exception {
        create("/gone", "", OWN);
        String child = create("/gone/child", "secret", OWN);
        delete("/gone/child");
        delete("/gone");
        assertThat(send(ALICE, "POST restore?path=/gone/child&zxid=" + child, "secret"))
                .contains("The parent /gone does not exist");

        String ephemeral = create("/member", "host", Acl.OPEN, CreateMode.EPHEMERAL);
        delete("/member");
        assertThat(send("POST restore?path=/member&zxid=" + ephemeral)).contains("was ephemeral");

        create("/gone", "", Acl.OPEN);
        create("/gone/child", "public", Acl.OPEN);
        assertThat(send(ALICE, "POST restore?path=/gone/child&version=0&zxid=" + child, "secret"))
                .contains("another ACL");
        assertThat(data("/gone/child")).isEqualTo("public");
    }

    @Test
    void theHistoryHidesDataThatWereProtectedAfterTheyWereWritten() throws Exception {
        create("/late", "secret", Acl.OPEN);
        Client.await(alice.setAcl("/late", OWN, -1));
        delete("/late");
        assertThat(send(ALICE, "GET history?path=/late", "")).contains("secret");
        assertThat(send("GET history?path=/late")).startsWith("200").doesNotContain("secret");

        create("/late", "public", Acl.OPEN);
        assertThat(send("GET history?path=/late")).contains("public").doesNotContain("secret");
    }

    @Test
    void aZnodeThatWasCreatedAgainIsNotChanged() throws Exception {
        String seen = create("/again", "old", Acl.OPEN);
        delete("/again");
        String now = create("/again", "new", Acl.OPEN);

        for (String route : List.of("PUT znode", "PUT acl", "DELETE znode")) {
            assertThat(send("", route + "?path=/again&version=0&seen=" + seen, "world:anyone:ra"))
                    .contains("RECREATED");
        }
        assertThat(data("/again")).isEqualTo("new");
        assertThat(Client.await(alice.getAcl("/again")).acl()).isEqualTo(Acl.OPEN);
        assertThat(send("DELETE znode?path=/again&version=0&seen=" + now)).startsWith("200");
    }

    @Test
    void aDeletionTakesOnlyWhatWasCounted() throws Exception {
        create("/counted", "", Acl.OPEN);
        create("/counted/old", "", Acl.OPEN);
        String deletion = "DELETE subtree?path=/counted&partial=true&seen=";
        String seen = field("zxid", send("GET below?path=/counted"));
        delete("/counted/old");
        create("/counted/new", "", OWN);

        assertThat(field("added", send(deletion + seen))).isEqualTo("/counted/new");
        assertThat(data("/counted/new")).isEmpty();
        assertThat(send(deletion + field("zxid", send("GET below?path=/counted"))))
                .contains("\"count\" : 2");
    }

    @Test
    void typesCountersAndNullValuesSurviveACopyAMoveAndAFile() throws Exception {
        create("/typed", null, Acl.OPEN, CreateMode.CONTAINER);
        create("/typed/ttl", "", Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL);
        create("/typed/gone", "", Acl.OPEN);
        delete("/typed/gone");
        String file = send("GET export?path=/typed").substring("200 ".length());
        assertThat(file)
                .contains("\"container\" : true", "\"ttl\" : 3600000", "\"nullData\" : true", "\"counter\" : 2");

        assertThat(send("", "POST import?path=/imported", file)).startsWith("200");
        assertThat(send("POST copy?path=/imported&to=/copied")).startsWith("200");
        assertThat(send("POST move?path=/copied&to=/moved")).startsWith("200");

        assertThat(send("GET export?path=/moved")).isEqualTo("200 " + file.replace("/typed", "/moved"));
    }

    @Test
    void aPasswordInAnAclIsRefused() throws Exception {
        create("/clear", "", Acl.OPEN);
        assertThat(send("", "PUT acl?path=/clear&sure=true", "digest:user:password:cdrwa"))
                .startsWith("400")
                .contains("digest:user:tpUq/4Pn5A64fVZyQ0gOJ8ZWqkY=:cdrwa");
        assertThat(Client.await(alice.getAcl("/clear")).acl()).isEqualTo(Acl.OPEN);
    }

    @Test
    void aParentIsNamedIfItIsTheCause() throws Exception {
        create("/source", "", Acl.OPEN);
        create("/source/child", "", Acl.OPEN);
        String file = "{\"path\": \"/a\", \"znodes\": [{\"path\": \"/a\"}]}";
        for (String route : List.of("copy?path=/source&to=", "move?path=/source&to=", "import?path=")) {
            assertThat(send("", "POST " + route + "/no/target", file)).contains("The parent /no does not exist");
        }
        Client.await(alice.setAcl("/source", Acl.READ_ONLY, -1));
        assertThat(send("POST znode?path=/source/new")).contains("ACL of /source does not let you create");
        assertThat(send("DELETE znode?path=/source/child")).contains("ACL of /source does not let you delete");
    }

    @Test
    void aSaslPasswordSignsInAlthoughTheServerDoesNotRequireSasl() throws Exception {
        create("/kafka", "topics", List.of(new Acl(Acl.ALL, new Identity("sasl", "kafka"))));

        assertThat(send("kafka:broker", "GET visitor", "")).contains("yes");
        assertThat(send("kafka:broker", "GET znode?path=/kafka", "")).contains("topics");
        assertThat(send("kafka:wrong", "GET znode?path=/kafka", ""))
                .startsWith("200")
                .doesNotContain("topics");
    }

    @Test
    void everyPasswordOfTheClientPortSignsIn() throws Exception {
        List<String> passwords = List.of(" a b ", "a:b", "a,b", "a\"b'c", "a\\b", "a+b%20", "密码", "");
        for (int i = 0; i < passwords.size(); i++) {
            String credentials = "ada:" + passwords.get(i);
            // The ACLs name the user with other passwords only.
            assertThat(send(credentials, "GET visitor", "")).contains("unknown");
            try (Client ada = connect(credentials)) {
                Client.await(ada.create("/ada-" + i, "mine".getBytes(UTF_8), OWN, CreateMode.PERSISTENT, 0));
            }
            assertThat(send(credentials, "GET znode?path=/ada-" + i, "")).contains("mine");
        }
    }
}
