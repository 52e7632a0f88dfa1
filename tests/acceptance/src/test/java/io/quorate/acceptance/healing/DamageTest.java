package io.quorate.acceptance.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Worker;
import io.quorate.harness.Eventually;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// One of three servers has corrupt files. It heals from its peers or, with `healFromPeers=false`, exits with an error
/// that names the file. It never serves wrong data.
///
/// Two servers keep running and taking writes. Before each test, the third gets the same old files back.
final class DamageTest {
    @RegisterExtension
    static final Testbed testbed = new Testbed();

    private static final int FLOOD = 20;
    private static final int MAX_FLOODS = 100;

    private static Ensemble ensemble;
    private static Member victim;
    private static DataFiles intact;
    private static StockClient writer;
    private static int written;

    @BeforeAll
    static void createFiles() throws Exception {
        ensemble = testbed.ensemble(3, Map.of("snapCount", "200", "preAllocSize", "64"))
                .start();
        victim = ensemble.followers().getFirst();
        // The snapshots should contain a session, so this one must not expire.
        RawSession session = testbed.closing(new RawSession(victim, 60_000));
        session.createEphemeral("/ephemeral");
        var files = victim.data();
        int floods = 0;
        do {
            if (!victim.alive()) {
                // It was stopped just before a snapshot.
                victim.start();
                ensemble.awaitServing();
            }
            try (StockClient client = StockClient.connect(victim)) {
                do {
                    Flood.create(client.zk(), "/flood-" + floods++, FLOOD);
                } while (floods < MAX_FLOODS && !hasEnoughFiles(files));
            }
            victim.stop();
        } while (floods < MAX_FLOODS && !hasEnoughFiles(files));
        writer = testbed.connect(ensemble.leader());
        // Otherwise the expiry of its session could change the tree while it is compared.
        try {
            writer.zk().delete("/ephemeral", -1);
        } catch (KeeperException.NoNodeException _) {
            // That session has already expired.
        }
        intact = new DataFiles(testbed.directory().resolve("whole"));
        victim.data().copyTo(intact.directory());
        assertThat(hasEnoughFiles(intact))
                .as("several snapshots, several logs, txns behind the last snapshot")
                .isTrue();
    }

    /// Snapshots are taken at random txn counts. A short newest log means that none is imminent.
    private static boolean hasEnoughFiles(DataFiles files) {
        // The server may reply before it has written its first log file.
        if (files.snapshots().size() <= 2 || files.logs().size() <= 2) {
            return false;
        }
        int newest = DataFiles.records(files.logs().getLast()).size();
        return newest >= FLOOD && newest <= 2 * FLOOD;
    }

    @BeforeEach
    void resetVictimAndWrite() throws Exception {
        victim.kill();
        intact.copyTo(victim.dataDirectory());
        // An earlier case may have caused an election.
        Worker.retry(writer, () -> writer.create("/later-" + written++));
    }

    @ParameterizedTest
    @MethodSource("io.quorate.acceptance.healing.Damage#all")
    void noDamageIsServed(Damage damage) throws Exception {
        Path file = damage.applyTo(victim.data());
        switch (damage.outcome()) {
            case REFUSES -> assertThatThrownBy(() -> startInThisJvm(false)).hasMessageContaining(file.toString());
            case SERVES -> assertServesTheLeadersTree();
        }
    }

    @ParameterizedTest
    @MethodSource("refusedWithoutHealing")
    @Tag("long")
    void allOtherDamageHeals(Damage damage) throws Exception {
        Path _ = damage.applyTo(victim.data());
        assertServesTheLeadersTree();
    }

    static Stream<Damage> refusedWithoutHealing() {
        return Damage.all().stream()
                .filter(damage -> damage.outcome() == Damage.Outcome.REFUSES
                        && !damage.name().startsWith("my id"));
    }

    private static void assertServesTheLeadersTree() throws Exception {
        try (Server server = startInThisJvm(true)) {
            Eventually.holds("the damaged server serves", () -> server.status().serving());
            assertThat(TreeImage.through(ensemble.leader()).differences(TreeImage.through(victim)))
                    .isEmpty();
        }
    }

    private static Server startInThisJvm(boolean heals) throws InvalidConfigException {
        var system = new Properties();
        system.setProperty("zookeeper.healFromPeers", String.valueOf(heals));
        return Server.start(ConfigReader.read(List.of(victim.config().toString()), system), code -> {
            throw new AssertionError("the server wants this process to end with exit code " + code);
        });
    }

    @Test
    void anInvalidMyidIsReportedAndTheProcessExits() throws Exception {
        Path file = DataFiles.replace(victim.data().myId(), "s\n");
        assertThat(startAndExpectExit()).contains(file.toString());
    }

    @Test
    void aDamagedServerKeepsItsFilesAndGetsEverythingFromItsPeers() throws Exception {
        Path log = victim.data().logs().getLast();
        Path _ = DataFiles.flip(log, DataFiles.records(log).getFirst().body());
        byte[] damaged = DataFiles.content(log);

        victim.start();
        ensemble.awaitServing();
        assertThat(log.resolveSibling("damaged-1-" + log.getFileName())).hasBinaryContent(damaged);
        TreeImage image = Agreement.assertSameTrees(ensemble);
        assertThat(image.znodes()).hasSizeGreaterThan(200);
        victim.kill();
        Agreement.assertFilesMatch(List.of(victim), image);
    }

    /// Flips a random bit in a random file.
    @Test
    @Tag("long")
    void noFlippedBitIsServed() throws Exception {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(3);
        for (int round = 0; round < 150; round++) {
            DataFiles files = victim.data();
            List<Path> all = random.nextBoolean() ? files.logs() : files.snapshots();
            Path file = all.get(random.nextInt(all.size()));
            DataFiles.flip(file, random.nextInt(DataFiles.content(file).length));
            victim.start();
            assertThat(victim.awaitServingOrExit()).as(victim.lastLines()).isPresent();
            TreeImage _ = Agreement.assertSameTrees(ensemble);
            resetVictimAndWrite();
        }
    }

    /// Starts a process that must refuse to start, and returns its output.
    private static String startAndExpectExit() throws Exception {
        int before = victim.logLines().size();
        victim.asProcess().start();
        victim.embed();
        assertThat(victim.awaitServingOrExit())
                .as("it serves:\n" + victim.lastLines())
                .isEmpty();
        String complaint = victim.logAfter(before);
        assertThat(victim.exitCode()).as(complaint).isIn(1, 2);
        assertThat(complaint).contains("ERROR").doesNotContain("Unexpected exception");
        return complaint;
    }
}
