package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.RealDisk;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Saves configurations beside a zoo.cfg, and reads them back as a starting server does.
class MembershipFilesTest {
    private static final String MEMBERS = """
            server.1=127.0.0.1:2881:3881:participant;127.0.0.1:2181
            server.2=127.0.0.1:2882:3882:participant;127.0.0.1:2182
            server.3=127.0.0.1:2883:3883:observer;127.0.0.1:2183
            """;

    @TempDir
    Path directory;

    private Path file;
    private MembershipFiles files;

    @BeforeEach
    void anOrdinaryZooCfg() throws IOException {
        file = directory.resolve("zoo.cfg");
        Files.writeString(directory.resolve("myid"), "1");
        Files.writeString(file, """
                # what every server has
                tickTime=2000
                initLimit=10
                syncLimit=5
                reconfigEnabled=true
                dataDir=%s
                # its own
                clientPort=2181
                peerType=participant
                %s""".formatted(directory, MEMBERS.replace(";127.0.0.1:2181", "")));
        files = new MembershipFiles(new RealDisk(), new ServerId(1), file);
    }

    @Test
    void membershipMovesToADynamicFile() throws Exception {
        EnsembleConfig config = ConfigLines.parse(MEMBERS + "version=100000003");
        files.backUp();
        files.save(Configurations.of(config));
        Path dynamic = directory.resolve("zoo.cfg.dynamic.100000003");
        assertThat(Files.readString(file)).isEqualTo("""
                # what every server has
                tickTime=2000
                initLimit=10
                syncLimit=5
                reconfigEnabled=true
                dataDir=%s
                # its own
                dynamicConfigFile=%s
                """.formatted(directory, dynamic));
        assertThat(Files.readString(dynamic)).isEqualTo(MEMBERS.strip());
        assertThat(Files.readString(directory.resolve("zoo.cfg.bak"))).contains("clientPort=2181", "server.1=");
        assertThat(read().membership().configurations()).isEqualTo(Configurations.of(config));
        assertThat(read().clients().port()).isEqualTo(2181);
    }

    @Test
    void proposalStaysInTheNextFileUntilCommitted() throws Exception {
        EnsembleConfig current = ConfigLines.parse(MEMBERS + "version=100000003");
        EnsembleConfig next = ConfigLines.parse(MEMBERS.replace("observer", "participant") + "version=100000009");
        files.save(Configurations.of(current));
        files.save(new Configurations(current, next));
        assertThat(Files.readString(directory.resolve("zoo.cfg.dynamic.next"))).endsWith("\nversion=100000009");
        assertThat(read().membership().configurations()).isEqualTo(new Configurations(current, next));
        files.save(Configurations.of(next));
        assertThat(directory.toFile().list())
                .doesNotContain("zoo.cfg.dynamic.next")
                .contains("zoo.cfg.dynamic.100000003");
        assertThat(read().membership().configurations()).isEqualTo(Configurations.of(next));
    }

    @Test
    void aProposalOfTheFirstConfigurationLeavesTheFileAsItIs() throws Exception {
        String before = Files.readString(file);
        EnsembleConfig current = read().membership().ensemble();
        files.save(new Configurations(current, current.withVersion(0x1_0000_0000L)));
        assertThat(Files.readString(file)).isEqualTo(before);
        assertThat(read().membership().configurations().isChanging()).isTrue();
    }

    @Test
    void clientPortStaysIfTheServerLineHasNone() throws Exception {
        commit(MEMBERS.replace(";127.0.0.1:2181", "") + "version=5");
        assertThat(Files.readString(file)).contains("clientPort=2181");
        assertThat(read().clients().port()).isEqualTo(2181);
    }

    /// The running server also keeps that port.
    @Test
    void clientPortOfTheOldServerLineIsKept() throws Exception {
        commit(MEMBERS.replace("127.0.0.1:2181", "127.0.0.1:2191") + "version=5");
        assertThat(Files.readString(file)).doesNotContain("clientPort");
        String silent = MEMBERS.replace(";127.0.0.1:2181", "") + "version=";
        for (String version : List.of("6", "7")) {
            commit(silent + version);
            assertThat(read().clients().port()).isEqualTo(2191);
            assertThat(read().clients().host()).isEqualTo("127.0.0.1");
        }
    }

    @Test
    void tlsPortFollowsTheServerLine() throws Exception {
        String keys = "secureClientPort=2281\nssl.keyStore.location=/keys.p12\n";
        Files.writeString(file, Files.readString(file) + keys);
        commit(MEMBERS + "version=5");
        assertThat(Objects.requireNonNull(read().clientTls()).port()).isEqualTo(2281);

        String both = MEMBERS.replace("127.0.0.1:2181", "127.0.0.1:2181;127.0.0.1:2291") + "version=";
        commit(both + "6");
        assertThat(Files.readString(file)).doesNotContain("secureClientPort");
        assertThat(Files.readString(directory.resolve("zoo.cfg.dynamic.6")))
                .contains("server.1=127.0.0.1:2881:3881:participant;127.0.0.1:2181;127.0.0.1:2291\n");
        assertThat(Objects.requireNonNull(read().clientTls()).port()).isEqualTo(2291);

        commit(MEMBERS.replace(";127.0.0.1:2181", "") + "version=7");
        assertThat(Objects.requireNonNull(read().clientTls()).port()).isEqualTo(2291);
        assertThat(read().clients().port()).isEqualTo(2181);

        commit(both.replace(";127.0.0.1:2181;", ";;") + "8");
        commit(MEMBERS + "version=9");
        assertThat(Objects.requireNonNull(read().clientTls()).port())
                .as("a line that names the other port only")
                .isEqualTo(-1);
    }

    @Test
    void continuedLinesAreRemovedCompletely() throws Exception {
        Files.writeString(file, Files.readString(file) + "server.9=h:\\\n  1:2\nsnapCount=7\n");
        commit(MEMBERS + "version=5");
        assertThat(Files.readString(file)).contains("snapCount=7").doesNotContain("1:2\n");
    }

    @Test
    void linesAreRecognizedAfterByteOrderMarksAndNoBreakSpaces() throws Exception {
        Files.writeString(
                file,
                "\ufeffserver.1=a:1:2\n\u00a0server.2=b:1:2\n"
                        + Files.readString(file).replaceAll("(?m)^server.*\n", ""));
        commit(MEMBERS + "version=5");
        assertThat(Files.readString(file)).doesNotContain("server.");
        assertThat(read().membership().ensemble().version()).isEqualTo(5);
    }

    @Test
    void groupsAndWeightsAreMembersToo() throws Exception {
        String grouped = MEMBERS + "group.1=1:2\nweight.2=3\n";
        commit(grouped + "version=5");
        assertThat(read().membership().ensemble().text()).isEqualTo(grouped + "version=5");
    }

    @Test
    void aReadOnlyZooCfgCanNameAnotherDirectoryForReconfigurations() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        String before = Files.readString(file) + "reconfigDirectory=" + elsewhere + "\n";
        Files.writeString(file, before);
        assertThat(read().membership().ensemble().version()).isZero();
        files = new MembershipFiles(
                new RealDisk(),
                new ServerId(1),
                Objects.requireNonNull(read().membership().rewritten()));
        files.backUp();
        EnsembleConfig current = ConfigLines.parse(MEMBERS.replace("observer", "participant") + "version=100000003");
        EnsembleConfig next = ConfigLines.parse(MEMBERS + "version=100000009");
        files.save(new Configurations(current, next));
        assertThat(read().membership().configurations()).isEqualTo(new Configurations(current, next));
        assertThat(Files.readString(file)).isEqualTo(before);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("zoo.cfg", "myid", "elsewhere");
    }

    @Test
    void aNewServerStartsAgainBeforeItIsAdded() throws Exception {
        saveElsewhereWithout(3);

        EnsembleConfig joining = read().membership().ensemble();
        assertThat(joining.voterIds()).containsExactlyInAnyOrder(new ServerId(1), new ServerId(2));
        assertThat(joining.version()).isZero();
        assertThat(read().clients().port()).isEqualTo(2183);
    }

    @Test
    void aRemovedVoterSaysHowItCanReturn() throws Exception {
        saveElsewhereWithout(2);

        assertThatThrownBy(this::read).hasMessageContainingAll("lists only 1, 3", "server.2 as an observer in zoo.cfg");
    }

    @Test
    void aNewServerOfARecoveredEnsembleDoesNotStartStandalone() throws Exception {
        saveElsewhereWithout(3);
        commit("server.1=a:1:2\nserver.2=b:1:2:observer\nversion=6");

        assertThatThrownBy(this::read).hasMessageContaining("lists only 1, 2");
    }

    /// Server `id` saves a list in its `reconfigDirectory` that has only the others, as voters.
    private void saveElsewhereWithout(int id) throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(directory.resolve("myid"), Integer.toString(id));
        Files.writeString(file, Files.readString(file).replace("clientPort=2181", "reconfigDirectory=" + elsewhere));
        files = new MembershipFiles(new RealDisk(), new ServerId(id), elsewhere.resolve("zoo.cfg"));
        commit(MEMBERS.replaceAll("server." + id + ".*\n", "").replace("observer", "participant") + "version=5");
    }

    private void commit(String members) throws Exception {
        files.save(Configurations.of(ConfigLines.parse(members)));
    }

    private ServerConfig read() throws Exception {
        return ConfigReader.read(List.of(file.toString()), new Properties());
    }
}
