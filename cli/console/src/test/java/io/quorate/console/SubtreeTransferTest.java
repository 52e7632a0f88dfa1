package io.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.CreateMode;
import io.quorate.harness.Ports;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.tree.Tree;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Export, import and copy through the console's API, at a server in this process.
@Timeout(120)
final class SubtreeTransferTest {
    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final String HASH = "A".repeat(27) + "=";

    private static Server server;
    private static int adminPort;
    private static Client client;
    private static HttpClient browser;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        adminPort = Ports.reserve();
        Path file = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverPort=%d
                console.changes=true
                forceSync=no
                """.formatted(directory, adminPort));
        server = Server.start(ConfigReader.read(List.of(file.toString()), new Properties()), _ -> {});
        client = Client.open(ClientSettings.of(ConnectString.parse("127.0.0.1:" + server.clientPort())), _ -> {});
        assertThat(client.awaitConnected(60_000).isConnected()).isTrue();
        browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        browser.close();
        client.close();
        server.close();
    }

    private static HttpResponse<String> send(String method, String route, BodyPublisher body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + adminPort + "/console/api/" + route))
                .header("x-quorate-console", "1")
                .method(method, body)
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static String succeeded(String method, String route, String body) throws Exception {
        HttpResponse<String> response = send(method, route, BodyPublishers.ofString(body));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    /// Chunked, so that the server cannot know the size beforehand.
    private static BodyPublisher repeating(String beginning, String part, int times, String end) {
        List<byte[]> parts = new ArrayList<>(List.of(beginning.getBytes(UTF_8)));
        parts.addAll(Collections.nCopies(times, part.getBytes(UTF_8)));
        parts.add(end.getBytes(UTF_8));
        return BodyPublishers.ofByteArrays(parts);
    }

    private static void isTooLarge(HttpResponse<String> response, String advice) {
        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains(advice);
    }

    private static void create(String path, byte[] data, List<Acl> acl) throws InterruptedException {
        Client.await(client.create(path, data, acl, CreateMode.PERSISTENT, 0));
    }

    @Test
    void itImportsItsOwnFileWithOddAclsAndNames() throws Exception {
        List<Acl> acl = List.of(Acl.OPEN.getFirst(), new Acl(1, new Identity("digest", "a\r\nb:" + HASH)));
        create("/odd", new byte[] {-1, 0}, acl);
        create("/odd/counting", "one\ntwo".getBytes(UTF_8), acl);
        create("/odd/gone", new byte[0], acl);
        Client.await(client.delete("/odd/gone", Client.ANY_VERSION));
        String file = succeeded("GET", "export?path=/odd", "");
        succeeded("POST", "import?path=/odd-copy", file);
        assertThat(succeeded("GET", "export?path=/odd-copy", "")).isEqualTo(file.replace("/odd", "/odd-copy"));
    }

    @Test
    void aSubtreeIsCopiedMovedProtectedAndDeleted() throws Exception {
        for (String path : List.of("/tree", "/tree/a", "/tree/a/b", "/tree/c")) {
            create(path, new byte[600_000], Acl.OPEN);
        }
        assertThat(succeeded("POST", "copy?path=/tree&to=/twin", "")).contains("\"count\" : 4");
        isTooLarge(send("POST", "move?path=/twin&to=/moved", BodyPublishers.noBody()), "TOO_LARGE_TO_MOVE");
        assertThat(succeeded("POST", "move?path=/twin/c&to=/twin/a/c", "")).contains("\"count\" : 1");
        assertThat(succeeded("PUT", "acl?path=/twin&below=true", "world:anyone:dra"))
                .contains("\"count\" : 4");
        assertThat(Client.await(client.getAcl("/twin/a/c")).acl())
                .extracting(Acl::letters)
                .containsExactly("dra");
        // The copy of the top allows no children.
        assertThat(send("POST", "copy?path=/twin&to=/third", BodyPublishers.noBody())
                        .body())
                .contains("the ACL of /twin would not let you create its children");
        assertThat(Client.await(client.exists("/third", false))).isEmpty();
        assertThat(succeeded("DELETE", "subtree?path=/twin", "")).contains("\"count\" : 4");
        assertThat(Client.await(client.exists("/twin", false))).isEmpty();
    }

    @Test
    void aZnodeThatCannotBeReadFailsTheWholeRequest() throws Exception {
        Acl owner = new Acl(Acl.ALL, new Identity("digest", "owner:hash"));
        create("/closed", new byte[0], Acl.OPEN);
        create("/closed/hidden", new byte[0], List.of(owner, Acl.READ_ONLY.getFirst()));
        assertThat(send("GET", "export?path=/closed", BodyPublishers.noBody()).body())
                .contains("HIDDEN_ACL");
        create("/closed/denied", new byte[0], List.of(owner));
        assertThat(send("GET", "export?path=/closed", BodyPublishers.noBody()).body())
                .contains("NO_AUTH");
        assertThat(send("DELETE", "subtree?path=/closed", BodyPublishers.noBody())
                        .body())
                .contains("NO_AUTH");
        assertThat(Client.await(client.getAllChildrenNumber("/closed"))).isEqualTo(2);
    }

    @Test
    void thePagesLeaveOutAndReportWhatTheyMayNotRead() throws Exception {
        create("/part", new byte[0], Acl.OPEN);
        create("/part/denied", new byte[0], List.of(new Acl(Acl.ALL, new Identity("digest", "owner:hash"))));
        create("/part/open", new byte[0], Acl.OPEN);
        assertThat(succeeded("GET", "export?path=/part&partial=true", ""))
                .contains("\"omitted\" : 1", "[ \"/part/denied\" ]", "/part/open");
        assertThat(succeeded("POST", "copy?path=/part&to=/rest&partial=true", ""))
                .contains("\"count\" : 2", "\"omitted\" : 1");
        assertThat(succeeded("PUT", "acl?path=/part&below=true&partial=true", "world:anyone:cdra"))
                .contains("\"count\" : 2", "/part/denied");
        assertThat(send("POST", "move?path=/part&to=/away&partial=true", BodyPublishers.noBody())
                        .body())
                .contains("NO_AUTH");
        assertThat(succeeded("DELETE", "subtree?path=/part&partial=true", "")).contains("\"count\" : 3");
    }

    @Test
    void aProtectedSubtreeIsImportedWithItsCounter() throws Exception {
        succeeded("POST", "import?path=/frozen", """
                {"path": "/a", "znodes": [{"path": "/a", "acl": ["world:anyone:cdr"], "counter": 5}, {"path": "/a/b"}]}
                """);
        assertThat(succeeded("GET", "export?path=/frozen", ""))
                .contains("[ \"world:anyone:cdr\" ]", "\"counter\" : 5", "/frozen/b");
    }

    private static String childPath(String top, int number) {
        return "%s/%04d".formatted(top, number);
    }

    /// `top` and its children.
    private static String file(String top, int children, String fields) {
        return IntStream.range(0, children)
                .mapToObj(i -> ", {\"path\": \"" + childPath(top, i) + "\", " + fields + "}")
                .collect(joining("", "{\"path\": \"%s\", \"znodes\": [{\"path\": \"%1$s\"}".formatted(top), "]}"));
    }

    /// The number of txns that a request takes, with the failed ones.
    private static long txns(String method, String route, String body) throws Exception {
        long before =
                Client.await(client.setData("/", null, Client.ANY_VERSION)).mzxid();
        succeeded(method, route, body);
        return Client.await(client.setData("/", null, Client.ANY_VERSION)).mzxid() - before;
    }

    @Test
    void manyZnodesShareATxn() throws Exception {
        assertThat(txns("POST", "import?path=/many", file("/many", 2500, "\"data\": \"a\"")))
                .isLessThan(20);
        assertThat(txns("POST", "import?path=/many&overwrite=true", file("/many", 3000, "\"data\": \"b\"")))
                .isLessThan(20);
        for (int child : List.of(0, 2499, 2500, 2999)) {
            assertThat(Client.await(client.getData(childPath("/many", child), false))
                            .data())
                    .containsExactly('b');
        }
        create("/many/denied", new byte[0], List.of(new Acl(Acl.ALL, new Identity("digest", "owner:hash"))));
        assertThat(txns("DELETE", "subtree?path=/many&partial=true", "")).isLessThan(20);
        assertThat(Client.await(client.exists("/many", false))).isEmpty();
    }

    @Test
    void anImportStopsExactlyAtAConflict() throws Exception {
        create("/conflict", new byte[0], Acl.OPEN);
        create("/conflict/0700", new byte[] {1}, Acl.OPEN);
        String file = file("/conflict", 1500, "\"data\": \"a\"").replaceFirst("}", ", \"ifMissing\": true}");

        HttpResponse<String> response = send("POST", "import?path=/conflict", BodyPublishers.ofString(file));

        assertThat(response.body()).contains("Only 701 of 1501 znodes", "NodeExists for /conflict/0700");
        assertThat(Client.await(client.getAllChildrenNumber("/conflict"))).isEqualTo(701);
        assertThat(Client.await(client.getData("/conflict/0700", false)).data()).containsExactly(1);
    }

    @Test
    void anOverwriteChangesAclsAndStopsExactlyAtAMissingPermission() throws Exception {
        succeeded("POST", "import?path=/over", file("/over", 300, "\"data\": \"a\""));
        List<Acl> own = List.of(new Acl(Acl.ALL, new Identity("ip", "127.0.0.1")));
        Client.await(client.setAcl("/over/0100", own, Client.ANY_VERSION));
        assertThat(succeeded("POST", "import?path=/over&overwrite=true", file("/over", 300, "\"data\": \"b\"")))
                .contains("keep their ACL, as the file gives none: 1, such as /over/0100");
        assertThat(Client.await(client.getAcl("/over/0100")).acl()).isEqualTo(own);

        Client.await(client.setAcl("/over/0200", Acl.READ_ONLY, Client.ANY_VERSION));
        String file = file("/over", 300, "\"data\": \"c\", \"acl\": [\"world:anyone:cdrwa\"]");
        assertThat(send("POST", "import?path=/over&overwrite=true", BodyPublishers.ofString(file))
                        .body())
                .contains("Only 201 of 301 znodes", "NO_AUTH");
        assertThat(Client.await(client.getAcl("/over/0100")).acl()).isEqualTo(Acl.OPEN);
        assertThat(Client.await(client.getData("/over/0199", false)).data()).containsExactly('c');
        assertThat(Client.await(client.getData("/over/0201", false)).data()).containsExactly('b');
    }

    @Test
    void onlyThePageOfAnImportLearnsItsProgress() throws Exception {
        String file = file("/slow", 2000, "\"data\": \"a\"");
        String own = "";
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            // An import may end between two questions.
            while (!own.contains("\"total\" : 2001")) {
                var run = threads.submit(() -> succeeded("POST", "import?path=/slow&overwrite=true&progress=p", file));
                while (!run.isDone() && !own.contains("total")) {
                    own = succeeded("GET", "progress?id=p", "");
                    assertThat(succeeded("GET", "progress?id=q", "")).doesNotContain("total");
                }
                assertThat(run.get()).contains("\"count\" : 2001");
            }
        }
        assertThat(succeeded("GET", "progress?id=p", "")).doesNotContain("total");
    }

    @Test
    void anAclWithALineEndIsSavedAsItIs() throws Exception {
        create("/acl", new byte[0], Acl.OPEN);
        succeeded("PUT", "acl?path=/acl", "[\"world:anyone:cdrwa\", \"digest:a\\nb:" + HASH + ":r\"]");
        assertThat(Client.await(client.getAcl("/acl")).acl())
                .containsExactly(Acl.OPEN.getFirst(), new Acl(1, new Identity("digest", "a\nb:" + HASH)));
        succeeded("PUT", "acl?path=/acl", "world:anyone:ra\nip:10.0.0.1:r");
        assertThat(Client.await(client.getAcl("/acl")).acl()).hasSize(2);
    }

    @Test
    void anAclInTheQueryDoesNotReplaceTheData() throws Exception {
        create("/kept", new byte[] {1}, Acl.OPEN);

        assertThat(send("PUT", "znode?path=/kept&acl=world:anyone:r", BodyPublishers.noBody())
                        .statusCode())
                .isEqualTo(400);
        assertThat(Client.await(client.getData("/kept", false)).data()).containsExactly(1);
    }

    @Test
    void itImportsYamlAndASelectionWithoutParents() throws Exception {
        String file = """
                ---
                path: "/app"
                znodes:
                - path: "/app/a/b"
                  data: "one\\ntwo"
                - path: "/app/c"
                  base64: "/wA="
                """;
        assertThat(succeeded("POST", "inspect?path=/", file)).contains("\"/app\"", "\"count\" : 2");
        succeeded("POST", "import?path=/yaml", file);
        assertThat(Client.await(client.getData("/yaml/a/b", false)).data()).isEqualTo("one\ntwo".getBytes(UTF_8));
        assertThat(Client.await(client.getData("/yaml/c", false)).data()).containsExactly(-1, 0);
        assertThat(send("POST", "import?path=/none", BodyPublishers.ofString("no file"))
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void anEditedFileIsImportedWhollyOrNotAtAll() throws Exception {
        String top = "path: /a\nznodes:\n- {path: /a/b, data: &same x}\n- path: /a\n  ";
        for (String mistake : List.of("acls: ['world:anyone:r']", "acl: ['wrold:anyone:r']", "\n- path: /a/b")) {
            HttpResponse<String> response = send("POST", "import?path=/edited", BodyPublishers.ofString(top + mistake));
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).containsPattern("line [456]: ");
            assertThat(Client.await(client.exists("/edited", false))).isEmpty();
        }
        succeeded("POST", "import?path=/edited", top + "data: *same");
        assertThat(Client.await(client.getData("/edited", false)).data()).containsExactly('x');
    }

    @Test
    @Tag("long")
    void aFileThatIsTooLargeInAnyWayChangesNothing() throws Exception {
        String top = "{\"path\": \"/a\", \"znodes\": [{\"path\": \"/a\"";
        for (BodyPublisher file : List.of(
                repeating(top, "}, {\"path\": \"/a/b\", \"data\": \"" + MEGABYTE + "\"", 70, "}]}"),
                repeating(top, "}, {\"path\": \"/a/b\"".repeat(1000), 201, "}]}"),
                repeating(top + ", \"data\": \"", MEGABYTE, 10, "\"}]}"),
                repeating(top + ", \"acl\": [", "\"a::\",".repeat(1000), 100, "\"a::\"]}]}"),
                repeating("x-id: &id ip:" + MEGABYTE + ":r\nznodes:\n- acl: [", "*id,", 5000, "]"),
                BodyPublishers.ofString(top + ", \"counter\": 2000000000}]}"))) {
            isTooLarge(send("POST", "import?path=/refused&overwrite=true", file), "quorate shell import");
            assertThat(Client.await(client.exists("/refused", false))).isEmpty();
        }
    }

    @Test
    void pathsCountTowardsTheBudget() throws Exception {
        String top = "/" + "n".repeat(1000);
        create(top, new byte[0], Acl.OPEN);
        Subtree subtree = new Subtree(client, top);
        subtree.budget().add(SubtreeBudget.MAX_BYTES - 1000);

        assertThatThrownBy(() -> subtree.copies(Tree::initial)).hasMessageEndingWith("Use quorate shell.");
    }

    /// The znodes have no data, and the server stores the name of their parent once.
    @Test
    @Tag("long")
    void pathsCountTowardsTheLimitOfExportAndCopy() throws Exception {
        String parent = "/wide/" + MEGABYTE;
        create("/wide", new byte[0], Acl.OPEN);
        create(parent, new byte[0], Acl.OPEN);
        for (int i = 0; i < 34; i++) {
            create(parent + "/" + i, new byte[0], Acl.OPEN);
        }
        isTooLarge(send("GET", "export?path=/wide", BodyPublishers.noBody()), "quorate shell");
        isTooLarge(send("POST", "copy?path=/wide&to=/wider", BodyPublishers.noBody()), "quorate shell");
        assertThat(Client.await(client.exists("/wider", false))).isEmpty();
    }
}
