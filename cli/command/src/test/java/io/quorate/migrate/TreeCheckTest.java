package io.quorate.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apache.ApacheServer;
import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.command.AtApacheServer;
import io.quorate.command.ClientConfiguration;
import io.quorate.doctor.findings.Finding;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Severity;
import io.quorate.model.Acl;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.storage.RealDisk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The znodes are at Apache's server, which accepts deep trees.
final class TreeCheckTest extends AtApacheServer {
    private static final int LEVELS = 20;

    @AutoClose
    private Client client;

    @BeforeEach
    void start() {
        client = openClient();
    }

    private void create(String... paths) throws Exception {
        for (String path : paths) {
            Client.await(client.create(path, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0));
        }
    }

    private void createLevels(String name, int levels) throws Exception {
        for (int level = 1; level <= levels; level++) {
            create(name.repeat(level));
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
