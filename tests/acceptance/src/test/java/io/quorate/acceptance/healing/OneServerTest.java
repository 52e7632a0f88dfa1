package io.quorate.acceptance.healing;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.FileFault;
import io.quorate.acceptance.harness.FileFault.Harm;
import io.quorate.acceptance.harness.FileFault.Target;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Digests;
import io.quorate.acceptance.load.Writers;
import io.quorate.acceptance.secure.QuorumTls;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// One server of three is damaged while clients write. It gets in sync again without help, and its files are whole.
final class OneServerTest extends OnTestbed {
    @RegisterExtension
    static final Testbed shared = new Testbed();

    private static final List<Flavor> ALL_QUORATE = List.of(QUORATE, QUORATE, QUORATE);
    private static final Map<String, String> FAST_CHECK = Map.of("fileCheckBytesPerSecond", "300000000");

    private static PreparedFiles files;

    @BeforeAll
    static void prepareFiles() throws Exception {
        files = new PreparedFiles(shared);
    }

    static Stream<Arguments> matrix() {
        return FileFault.all().stream()
                .flatMap(fault -> Stream.of(Mode.FOLLOWER, Mode.LEADER).map(role -> Arguments.of(fault, role)));
    }

    static List<FileFault> ofTheHistory() {
        return List.of(
                new FileFault(Harm.FLIPPED_BIT, Target.NEWEST_LOG),
                new FileFault(Harm.MISSING_FILE, Target.OLDER_LOG),
                new FileFault(Harm.TRUNCATION, Target.NEWEST_SNAPSHOT),
                new FileFault(Harm.ZEROED_BLOCK, Target.ACCEPTED_EPOCH),
                new FileFault(Harm.MISSING_FILE, Target.ALL_LOGS),
                FileFault.EMPTY_DIRECTORY);
    }

    @Test
    void aLeaderWithAFlippedBitInItsLogHealsAtItsStart() throws Exception {
        aStoppedServerHealsAtItsStart(new FileFault(Harm.FLIPPED_BIT, Target.NEWEST_LOG), Mode.LEADER);
    }

    /// `CatchUpTest` and `RunbooksTest` also empty a server.
    @Test
    @Tag("long")
    void aFollowerThatHasLostAllFilesRejoins() throws Exception {
        aStoppedServerHealsAtItsStart(FileFault.EMPTY_DIRECTORY, Mode.FOLLOWER);
    }

    @Test
    void aFollowerFindsTheDamageInItsOnlySnapshotWhileItRuns() throws Exception {
        aRunningServerFindsTheDamage(new FileFault(Harm.ZEROED_BLOCK, Target.NEWEST_SNAPSHOT), Mode.FOLLOWER);
    }

    @ParameterizedTest
    @MethodSource("matrix")
    @Tag("long")
    void aStoppedServerHealsAtItsStart(FileFault fault, Mode role) throws Exception {
        Ensemble ensemble = files.ensemble(testbed, ALL_QUORATE, Map.of()).start();
        Writers writers = startWriters(ensemble);
        Member victim = ensemble.inRole(role);
        PreparedFiles.removeSnapshotOfStart(victim);
        damageAndRestart(victim, victim.data(), fault, writers);
        // From here on, each election and each write needs the healed server.
        Eventually.holds(victim + " may vote", () -> !victim.ask("cond").contains("rejoining"));
        Member leader = ensemble.leader();
        (leader == victim ? ensemble.followers().getFirst() : leader).stop();
        ensemble.awaitServing();
        assertFilesAreWhole(victim, finish(writers, ensemble));
    }

    @ParameterizedTest
    @MethodSource("matrix")
    @Tag("long")
    void aRunningServerFindsTheDamage(FileFault fault, Mode role) throws Exception {
        Ensemble ensemble = files.ensemble(testbed, ALL_QUORATE, FAST_CHECK).start();
        Writers writers = startWriters(ensemble);
        Member victim = ensemble.inRole(role);
        PreparedFiles.removeSnapshotOfStart(victim);
        if (fault.target() == Target.NEWEST_LOG) {
            // Each flush rewrites the last block, which would undo the damage in a short log.
            Flood.createThrough(List.of(victim), "/several-blocks", 200);
        }
        Path file = fault.applyTo(victim.data(), victim.data());
        Eventually.passes(victim + " repairs its files", () -> {
            if (fault.target() == Target.HISTORY_END) {
                // It is overwritten every second, which is not counted as a repair.
                assertThat(file).content().matches("\\p{XDigit}{16} \\p{XDigit}{16}\n\\p{XDigit}{8}\n");
                return;
            }
            assertThat(victim.metric("zk_damage_healed_count")).isPositive();
            // An emptied directory takes several repairs.
            assertThat(victim.data().snapshots()).isNotEmpty();
            assertThat(victim.data().acceptedEpoch()).exists();
        });
        assertFilesAreWhole(victim, finish(writers, ensemble));
    }

    /// The server starts from the older snapshot. Only the background check sets the damaged one aside.
    @Test
    @Tag("long")
    void theNewerOfTwoSnapshotsIsDamaged() throws Exception {
        Ensemble ensemble = files.ensemble(testbed, ALL_QUORATE, FAST_CHECK).start();
        Writers writers = startWriters(ensemble);
        Member victim = ensemble.inRole(Mode.FOLLOWER);
        Path snapshot = PreparedFiles.awaitSnapshotOfStart(victim);
        damageAndRestart(victim, victim.data(), new FileFault(Harm.FLIPPED_BIT, Target.NEWEST_SNAPSHOT), writers);
        Eventually.passes(
                victim + " sets the snapshot aside", () -> assertThat(snapshot).doesNotExist());
        assertFilesAreWhole(victim, finish(writers, ensemble));
    }

    @ParameterizedTest
    @MethodSource("ofTheHistory")
    @Tag("long")
    void withADataLogDirTlsAndLargeValues(FileFault fault) throws Exception {
        Ensemble ensemble = QuorumTls.configure(files.ensemble(testbed, ALL_QUORATE, Map.of("sslQuorum", "true")));
        Member victim = ensemble.member(1);
        DataFiles log = PreparedFiles.separateLog(victim);
        Writers writers = startWriters(ensemble.start());
        PreparedFiles.removeSnapshotOfStart(victim);
        try (StockClient client = StockClient.connect(victim)) {
            for (int i = 0; i < 8; i++) {
                client.create("/large-" + i, new byte[1_000_000]);
            }
        }
        damageAndRestart(victim, log, fault, writers);
        assertThat(finish(writers, ensemble).znodes()).containsKey("/large-7");
    }

    @ParameterizedTest
    @MethodSource("ofTheHistory")
    @Tag("long")
    void underALeaderThatIsZooKeeper(FileFault fault) throws Exception {
        Ensemble ensemble =
                files.ensemble(testbed, List.of(QUORATE, APACHE, APACHE), Map.of("admin.enableServer", "true"));
        Member victim = ensemble.member(1);
        ensemble.allExcept(victim).forEach(Member::start);
        ensemble.awaitServing();
        Writers writers = startWriters(ensemble.start());
        PreparedFiles.removeSnapshotOfStart(victim);
        damageAndRestart(victim, victim.data(), fault, writers);
        assertFilesAreWhole(victim, finish(writers, ensemble));
    }

    /// The set-aside files and the new small files must not disturb ZooKeeper.
    @Test
    @Tag("long")
    void aHealedDirectoryOpensInZooKeeper() throws Exception {
        Ensemble ensemble = files.ensemble(testbed, ALL_QUORATE, Map.of()).start();
        Writers writers = startWriters(ensemble);
        Member victim = ensemble.inRole(Mode.FOLLOWER);
        PreparedFiles.removeSnapshotOfStart(victim);
        damageAndRestart(victim, victim.data(), new FileFault(Harm.FLIPPED_BIT, Target.OLDER_LOG), writers);
        TreeImage image = finish(writers, ensemble);
        victim.stop();
        victim.start(APACHE);
        ensemble.awaitServing();
        assertThat(TreeImage.through(victim).differences(image)).isEmpty();
    }

    private Writers startWriters(Ensemble ensemble) throws Exception {
        Writers writers = testbed.closing(new Writers(ensemble, 2));
        writers.awaitProgress();
        return writers;
    }

    /// Stops the clients. Asserts that the running servers have the same tree and digest, and every acknowledged write.
    private static TreeImage finish(Writers writers, Ensemble ensemble) throws Exception {
        writers.awaitProgress();
        writers.pause();
        List<Member> servers = ensemble.running();
        long before = Digests.newestZxid(servers);
        Eventually.passes("writes cause another digest", () -> {
            try (StockClient client = StockClient.connect(servers)) {
                Flood.create(client.zk(), "/digest-" + client.zk().getSessionId(), Digests.TXNS_PER_DIGEST);
            }
        });
        Digests.assertEqual(servers, before);
        TreeImage image = writers.pauseAndVerify(ensemble);
        assertThat(image.znodes()).containsKeys("/in-snapshot/99-", "/in-log/39-");
        return image;
    }

    private static void damageAndRestart(Member victim, DataFiles log, FileFault fault, Writers writers)
            throws Exception {
        victim.kill();
        Path _ = fault.applyTo(victim.data(), log);
        writers.awaitProgress();
        victim.start();
        Mode _ = victim.awaitServing();
    }

    /// Loads the files with ZooKeeper's classes, which get no help from a peer.
    private static void assertFilesAreWhole(Member victim, TreeImage image) throws Exception {
        victim.stop();
        Agreement.assertFilesMatch(List.of(victim), image);
    }
}
