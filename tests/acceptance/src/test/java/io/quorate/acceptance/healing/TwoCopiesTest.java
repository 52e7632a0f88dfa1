package io.quorate.acceptance.healing;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.FileFault;
import io.quorate.acceptance.harness.FileFault.Harm;
import io.quorate.acceptance.harness.FileFault.Target;
import io.quorate.acceptance.harness.Flood;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Servers 1 and 2 have acknowledged writes that server 3 has missed. Then one copy is damaged while the other is down,
/// or both are damaged. The servers lose these writes only if all are present, and both copies are deleted.
final class TwoCopiesTest extends OnTestbed {
    @RegisterExtension
    static final Testbed shared = new Testbed();

    /// Several rounds of an election.
    private static final Duration A_WHILE = Duration.ofSeconds(1);

    private static PreparedFiles files;

    @BeforeAll
    static void prepareFiles() throws Exception {
        files = new PreparedFiles(shared);
    }

    /// One fault for each way in which a server can lose txns, epochs or its id. `OneServerTest` has all faults.
    static List<FileFault> faults() {
        return List.of(
                FileFault.EMPTY_DIRECTORY,
                new FileFault(Harm.FLIPPED_BIT, Target.NEWEST_LOG),
                new FileFault(Harm.MISSING_FILE, Target.NEWEST_LOG),
                new FileFault(Harm.TRUNCATION, Target.NEWEST_SNAPSHOT),
                new FileFault(Harm.MISSING_FILE, Target.CURRENT_EPOCH),
                new FileFault(Harm.MISSING_FILE, Target.ROSTER));
    }

    @Test
    void aServerWithAnEmptyDirectoryDoesNotElectOneThatIsBehind() throws Exception {
        theOnlyOtherCopyIsDown(FileFault.EMPTY_DIRECTORY);
    }

    @Test
    void twoServersWithFlippedBitsStopAndKeepTheirFiles() throws Exception {
        Ensemble ensemble = newEnsemble();
        TreeImage _ = writeWithoutTheThird(ensemble);
        List<Member> victims = ensemble.allExcept(ensemble.member(3));
        Map<Path, Integer> before = damage(victims, new FileFault(Harm.FLIPPED_BIT, Target.NEWEST_LOG));
        for (Member victim : victims) {
            // A damaged server waits this long for a quorum before it ends.
            victim.configure("initLimit=1");
        }

        ensemble.members().forEach(Member::start);
        // The other one may have started too late to learn of the first.
        Member ended = Eventually.yields(
                "a damaged server ends",
                () -> victims.stream().filter(victim -> !victim.alive()).findFirst());
        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.lastLines()).contains("This server cannot heal", "quorate recover");
        assertThat(anyServes(ensemble)).isFalse();
        ensemble.stop();
        assertThat(checksums(victims)).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Tag("long")
    void theOnlyOtherCopyIsDown(FileFault fault) throws Exception {
        Ensemble ensemble = newEnsemble();
        TreeImage acknowledged = writeWithoutTheThird(ensemble);
        Member victim = ensemble.member(2);
        Map<Path, Integer> before = damage(List.of(victim), fault);

        victim.start();
        ensemble.member(3).start();
        if (serveOrSayWhyNot(ensemble, List.of(victim))) {
            assertServes(acknowledged, ensemble);
        } else {
            assertThat(checksums(List.of(victim))).containsAllEntriesOf(before);
        }
        assertServes(acknowledged, ensemble.start());
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Tag("long")
    void bothCopiesAreDamaged(FileFault fault) throws Exception {
        Ensemble ensemble = newEnsemble();
        TreeImage acknowledged = writeWithoutTheThird(ensemble);
        List<Member> victims = ensemble.allExcept(ensemble.member(3));
        Map<Path, Integer> before = damage(victims, fault);

        // Two empty servers that reach no other would begin a second history, so the first one must know better.
        ensemble.member(3).start();
        victims.getFirst().start();
        awaitServingOrReason(ensemble, victims.subList(0, 1));
        victims.getLast().start();
        Eventually.holds(
                "the servers serve, or wait for an operator",
                () -> anyServes(ensemble)
                        || !victims.stream().allMatch(Member::alive)
                        || ensemble.member(3).ask("cond").contains("The newest data is in damaged files"));
        if (anyServes(ensemble)) {
            ensemble.awaitServing();
            if (!fault.equals(FileFault.EMPTY_DIRECTORY)) {
                assertServes(acknowledged, ensemble);
            }
            return;
        }
        Eventually.passes("a server says what to type", () -> {
            var said = new StringBuilder();
            for (Member member : ensemble.members()) {
                said.append(member.alive() ? member.ask("cond") : member.lastLines());
            }
            assertThat(said).contains("quorate recover");
        });
        ensemble.stop();
        assertThat(checksums(victims)).containsAllEntriesOf(before);
    }

    private Ensemble newEnsemble() {
        return files.ensemble(testbed, List.of(QUORATE, QUORATE, QUORATE), Map.of());
    }

    /// Returns the tree with the acknowledged writes. All servers are stopped afterwards.
    private static TreeImage writeWithoutTheThird(Ensemble ensemble) throws Exception {
        ensemble.start().member(3).stop();
        ensemble.awaitServing();
        Flood.createThrough(ensemble.running(), "/acknowledged", 40);
        TreeImage image = Agreement.assertSameTrees(ensemble);
        // After a kill, a log that has lost only its last second looks like one that is complete.
        ensemble.stop();
        ensemble.members().forEach(PreparedFiles::removeNewSnapshots);
        return image;
    }

    /// Blocks until a server serves, or each victim has ended or reports that it is rejoining.
    private static void awaitServingOrReason(Ensemble ensemble, List<Member> victims) {
        Eventually.holds("the servers serve, or say why not", () -> {
            boolean allKnow = true;
            for (Member victim : victims) {
                allKnow &= !victim.alive() || victim.ask("cond").contains("rejoining");
            }
            return allKnow || anyServes(ensemble);
        });
    }

    private static boolean serveOrSayWhyNot(Ensemble ensemble, List<Member> victims) {
        awaitServingOrReason(ensemble, victims);
        if (anyServes(ensemble)) {
            return true;
        }
        Eventually.stays("no server serves", A_WHILE, () -> !anyServes(ensemble));
        return false;
    }

    private static boolean anyServes(Ensemble ensemble) {
        return ensemble.members().stream().anyMatch(member -> member.mode().isPresent());
    }

    private static void assertServes(TreeImage acknowledged, Ensemble ensemble) throws Exception {
        ensemble.awaitServing();
        TreeImage served = Agreement.assertSameTrees(ensemble);
        assertThat(served.differences(acknowledged)).isEmpty();
    }

    /// Returns the checksums of the damaged files.
    private static Map<Path, Integer> damage(List<Member> victims, FileFault fault) throws IOException {
        for (Member victim : victims) {
            fault.applyTo(victim.data(), victim.data());
        }
        return checksums(victims);
    }

    /// Of the snapshots and log files.
    private static Map<Path, Integer> checksums(List<Member> members) {
        return members.stream()
                .flatMap(member -> Stream.concat(member.data().snapshots().stream(), member.data().logs().stream()))
                .collect(Collectors.toMap(file -> file, file -> Arrays.hashCode(DataFiles.content(file))));
    }
}
