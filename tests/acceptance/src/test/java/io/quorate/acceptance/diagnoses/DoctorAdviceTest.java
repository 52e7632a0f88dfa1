package io.quorate.acceptance.diagnoses;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Digests;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Causes the doctor's findings on running servers, does what they advise, and asks the doctor again.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class DoctorAdviceTest extends OnTestbed {
    private static final String VALUE = "the right value";

    private String doctor(Ensemble ensemble, Object... files) {
        return new Diagnoses(testbed, ensemble).run("doctor", List.of(files)).out();
    }

    private void awaitFindings(Ensemble ensemble, String... texts) {
        Eventually.passes(
                "the doctor finds it", () -> assertThat(doctor(ensemble)).containsIgnoringWhitespaces(texts));
    }

    private void awaitHealth(Ensemble ensemble) {
        awaitFindings(ensemble, "Nothing is wrong");
    }

    private static void restartWith(Member member, String config) throws IOException {
        member.stop();
        Files.writeString(member.config(), config);
        member.start();
        member.awaitServing();
    }

    @Test
    void wordsAreAllowedAndSettingsAreMadeEqual() throws Exception {
        Ensemble ensemble = testbed.ensemble(Flavor.QUORATE).startLedBy(3);
        Member odd = ensemble.member(1);
        String right = Files.readString(odd.config());
        String wrong =
                right + "\nsyncLimit=7\nserver.4=127.0.0.1:" + Ports.reserve() + ":" + Ports.reserve() + ":observer\n";
        restartWith(odd, wrong + "4lw.commands.whitelist=srvr\n");
        awaitFindings(ensemble, "Add mntr,conf,envi,hash to 4lw.commands.whitelist, and reload");
        assertThat(doctor(ensemble, odd.config())).containsIgnoringWhitespaces("Correct the server.N lines");

        Files.writeString(odd.config(), wrong + "4lw.commands.whitelist=srvr,mntr,conf,envi,hash\n");
        String _ = testbed.quorate("reload", "--config", odd.config()).succeeded();
        awaitFindings(ensemble, "syncLimit differs", "Use one value", "Make the lists the same and restart");

        restartWith(odd, right);
        awaitHealth(ensemble);
        assertThat(doctor(ensemble, odd.config())).doesNotContain("server.N", "not allowed");
    }

    @Test
    void aStandaloneServerJoinsTheOthersWithItsZnodes() throws Exception {
        Ensemble ensemble = testbed.ensemble(Flavor.QUORATE);
        Member alone = ensemble.member(1);
        String right = Files.readString(alone.config());
        Files.writeString(alone.config(), right.replaceAll("(?m)^server\\..*", ""));
        ensemble.members().forEach(Member::start);
        StockClient.createThrough(alone, "/alone");
        StockClient.createThrough(ensemble.member(2), "/together");
        awaitFindings(ensemble, "It runs standalone", "export the znodes", "move version-2 aside");

        String _ = testbed.quorate("shell", "--server", alone.address(), "export", "/alone", "alone.yaml")
                .succeeded();
        moveDataAside(alone);
        restartWith(alone, right);
        String _ = testbed.quorate("shell", "--server", alone.address(), "import", "alone.yaml")
                .succeeded();
        awaitHealth(ensemble);
        assertThat(testbed.connect(alone).zk().getChildren("/", false)).contains("alone", "together");
    }

    private static void moveDataAside(Member member) throws IOException {
        member.stop();
        Files.move(member.versionTwo(), member.directory().resolve("aside"));
    }

    /// Gives server 1 a wrong value with a right checksum, as faulty memory would.
    private Ensemble diverged(Flavor flavor) throws Exception {
        Ensemble ensemble = testbed.ensemble(
                        List.of(flavor, Flavor.QUORATE, Flavor.QUORATE),
                        Map.of("admin.enableServer", "true", "preAllocSize", "64"))
                .startLedBy(3);
        Member wrong = ensemble.member(1);
        StockClient client = testbed.connect(ensemble.leader());
        client.create("/value", VALUE.getBytes(StandardCharsets.UTF_8));
        Path log = Eventually.yields(
                "the value is logged",
                () -> wrong.data().logs().stream()
                        .filter(file -> offsetOfValue(file) > 0)
                        .findFirst());
        wrong.stop();
        DataFiles.flip(log, offsetOfValue(log));
        DataFiles.LogRecord last = DataFiles.records(log).getLast();
        var checksum = new Adler32();
        checksum.update(DataFiles.content(log), last.entry(), last.length());
        DataFiles.overwrite(
                log,
                last.offset(),
                ByteBuffer.allocate(Long.BYTES).putLong(checksum.getValue()).array());
        ensemble.start();
        Flood.create(client.zk(), "/later", 2 * Digests.TXNS_PER_DIGEST);
        return ensemble;
    }

    private static int offsetOfValue(Path log) {
        return new String(DataFiles.content(log), StandardCharsets.ISO_8859_1).indexOf(VALUE);
    }

    private void awaitRightValue(Member member) {
        StockClient client = testbed.connect(member);
        Eventually.passes(
                "the value is right",
                () -> assertThat(client.zk().getData("/value", false, null))
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo(VALUE));
    }

    @Test
    void aFollowerWithAnotherTreeReloadsTheLeaders() throws Exception {
        Ensemble ensemble = diverged(Flavor.QUORATE);
        assertThat(Reported.advice(ensemble.member(1), ConditionKind.DIGEST_MISMATCH))
                .contains("by itself", "quorate doctor");

        awaitRightValue(ensemble.member(1));
        assertThat(doctor(ensemble)).contains("digest_mismatch").doesNotContain("aside");
    }

    @Test
    void aZooKeeperWithAnotherTreeIsEmptied() throws Exception {
        Ensemble ensemble = diverged(Flavor.APACHE);
        Member wrong = ensemble.member(1);
        assertThat(doctor(ensemble, wrong.config()))
                .containsIgnoringWhitespaces("their digests differ", "Move version-2 aside");

        moveDataAside(wrong);
        ensemble.start();
        awaitRightValue(wrong);
        awaitHealth(ensemble);
    }

    @Test
    void theLimitOfOpenFilesIsRaised() throws Exception {
        Ensemble ensemble = testbed.ensemble(1, Flavor.QUORATE, Map.of());
        Member server = ensemble.member(1);
        try (var _ = testbed.start(
                testbed.script("quorate", "server", server.config()).withLimits("ulimit -n 300"))) {
            StockClient.createThrough(server, "/a");
            openConnections(server);
            awaitFindings(ensemble, "ulimit -n", "restart");
        }

        server.start();
        server.awaitServing();
        openConnections(server);
        awaitHealth(ensemble);
    }

    private void openConnections(Member server) throws IOException {
        for (int i = 0; i < 300; i++) {
            var _ = testbed.closing(new Socket(InetAddress.getLoopbackAddress(), server.clientPort()));
        }
    }

    @Test
    void theAverageLatencyIsResetAfterTheDiskIsRepaired() throws Exception {
        Ensemble ensemble = testbed.ensemble(1, Flavor.QUORATE, Map.of());
        Member server = ensemble.member(1);
        var disk = testbed.closing(new HangingDisk(server));
        ensemble.start();
        StockClient client = testbed.connect(server);
        disk.slowDown(300);
        Flood.create(client.zk(), "/slow", 1_000);
        awaitFindings(ensemble, "ms on average", "srst resets the average");

        disk.resume();
        String _ = server.ask("srst");
        awaitHealth(ensemble);
    }
}
