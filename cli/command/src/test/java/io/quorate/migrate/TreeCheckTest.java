package io.quorate.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apache.ApacheServer;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.CreateMode;
import io.quorate.command.ClientConfiguration;
import io.quorate.doctor.findings.Finding;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Severity;
import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The znodes are at Apache's server, which accepts deep trees.
final class TreeCheckTest {
    private static final int LEVELS = 20;

    @TempDir
    private Path directory;

    private ApacheServer server;
    private Client client;

    @BeforeEach
    void start() {
        server = new ApacheServer(directory);
        client = Client.open(ClientSettings.of(ConnectString.parse(server.address())), ignored -> {});
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private CompletableFuture<Response.Created> creating(String path, String data, List<Acl> acl) {
        return client.create(path, data.getBytes(UTF_8), acl, CreateMode.PERSISTENT, 0);
    }

    private void create(String... paths) throws Exception {
        for (String path : paths) {
            Client.await(creating(path, "", Acl.OPEN));
        }
    }

    private void createLevels(String name, int levels) throws Exception {
        List<CompletableFuture<Response.Created>> calls = new ArrayList<>();
        for (int level = 1; level <= levels; level++) {
            calls.add(creating(name.repeat(level), "", Acl.OPEN));
        }
        for (CompletableFuture<Response.Created> call : calls) {
            Client.await(call);
        }
    }

    private List<Finding> found() throws Exception {
        Findings findings = new Findings();
        TreeCheck.examine(server.address(), ClientConfiguration.read(null, Map.of()), LEVELS, findings);
        return findings.all();
    }

    @Test
    void treesThatAreTooDeepAreNamed() throws Exception {
        createLevels("/a", LEVELS);
        create("/b", "/b/c");
        assertThat(found()).isEmpty();

        create("/a".repeat(LEVELS + 1));
        assertThat(found()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.what()).startsWith("/a/a/a").contains("more than 20 levels deep");
            assertThat(finding.remedy()).contains("Delete it");
        });
    }

    /// No server accepts these any more, but they may be old.
    @Test
    void quotasThatEndAServerAreNamed() throws Exception {
        TreeBuilder old = new TreeBuilder();
        Tree.initial().znodes().forEachRemaining(old::znode);
        for (String path : List.of(
                "/zookeeper/quota/ ",
                "/zookeeper/quota/ /zookeeper_limits",
                "/zookeeper/quota/bad",
                "/zookeeper/quota/bad/zookeeper_limits")) {
            old.znode(new ZnodeImage(path, "many".getBytes(UTF_8), Acl.OPEN, StoredStat.ZERO));
        }
        server.stop();
        Path data = Files.createDirectory(directory.resolve("old"));
        try (DataDirectory files = DataDirectory.open(new RealDisk(), data, data, StorageSettings.defaults())) {
            files.installSnapshot(old.build(Zxid.of(1, 1)));
        }
        server = new ApacheServer(data);
        assertThat(found())
                .extracting(Finding::what)
                .satisfiesExactlyInAnyOrder(
                        limits -> assertThat(limits).startsWith("/zookeeper/quota/ /zookeeper_limits holds"),
                        malformed -> assertThat(malformed).startsWith("/zookeeper/quota/bad/zookeeper_limits is"));
    }

    @Test
    void itSaysWhatItCouldNotRead() throws Exception {
        createLevels("/a", LEVELS + 1);
        Client.await(client.setAcl(
                "/a/a", List.of(new Acl(Acl.DELETE, Acl.OPEN.getFirst().identity())), -1));
        assertThat(found()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.NOTE);
            assertThat(finding.what()).contains("this client may not read /a/a.");
        });
    }
}
