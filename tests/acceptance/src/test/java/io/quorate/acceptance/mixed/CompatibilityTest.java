package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks `docs/compatibility.md`: each feature is tested in each applicable column, and the results must match the
/// page. `-Dcompatibility.write=true` writes the tested cells.
@ExtendWith(ExtendedTypes.class)
final class CompatibilityTest {
    private static final Path PAGE = Archive.CHECKOUT.resolve("docs/compatibility.md");

    /// The steps mostly wait, so several run concurrently.
    private static final int AT_ONCE = 2;

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private final CompatibilityPage page = new CompatibilityPage(Stream.of(
                    ClientFeatures.FEATURES.stream().map(Feature::name),
                    Failovers.FEATURES.stream().map(Feature::name),
                    Arrays.stream(Membership.values()).map(Membership::title),
                    Synchronization.SITUATIONS.stream(),
                    DirectoryHandover.ALL.stream().map(DirectoryHandover::name))
            .flatMap(names -> names)
            .toList());

    /// The failures by row and column.
    private final Map<String, Throwable> failures = new LinkedHashMap<>();

    @ParameterizedTest
    @EnumSource(names = {"LEADING", "FOLLOWING"})
    void ensemblesOfBothDoWhatThePageSays(Column column) throws Exception {
        runAll(List.of(together(column), synchronization(column)));
        assertThatThePageIsRight();
    }

    @Test
    void directoriesAreReadAsThePageSays() throws Exception {
        // Each older release needs five processes.
        runAll(DirectoryHandover.ALL.stream()
                .filter(handover -> handover.other() == Flavor.APACHE)
                .map(this::directory)
                .toList());
        assertThatThePageIsRight();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TO_APACHE")
    @Tag("long")
    void thePageSaysWhatIsSeen(Column column) throws Exception {
        runAll(
                column == Column.FROM_APACHE
                        ? DirectoryHandover.ALL.stream().map(this::directory).toList()
                        : ensembles(column));
        if (Boolean.getBoolean("compatibility.write")) {
            Files.writeString(PAGE, page.text(Files.readString(PAGE)));
        }
        assertThatThePageIsRight();
    }

    @Test
    void thePageHasTheseRowsAndColumns() throws Exception {
        assertThat(PAGE)
                .as("-Dcompatibility.write=true writes it")
                .content()
                .isEqualTo(page.text(Files.readString(PAGE)));
    }

    private List<Step> ensembles(Column column) throws Exception {
        var trials = new ArrayList<>(List.of(together(column), synchronization(column)));
        for (Membership membership : column.isOlder() ? Membership.WITH_EACH_RELEASE : Set.of(Membership.values())) {
            Ensemble ensemble = membership.ensemble(testbed, column.three());
            trials.add(() -> step(membership.title(), column, () -> membership.check(ensemble.startLedBy(3))));
        }
        return trials;
    }

    private void assertThatThePageIsRight() throws IOException {
        assertThat(page.differences(Files.readString(PAGE)))
                .as("results that differ from %s; failures: %s", PAGE, failures)
                .isEmpty();
    }

    // ---- the steps: ensembles are created at once and started when the step runs

    private Step together(Column column) {
        Ensemble ensemble = testbed.ensemble(column.three(), ClientFeatures.SETTINGS);
        return () -> {
            ensemble.startLedBy(3);
            recordOutcome(
                    column, ClientFeatures.FEATURES, Feature.checkConcurrently(ClientFeatures.FEATURES, ensemble));
            List<Feature> changes = Failovers.of(column.three());
            recordOutcome(column, changes, Feature.checkInOrder(changes, ensemble));
            ensemble.stop();
        };
    }

    private Step synchronization(Column column) {
        // Server 3 has the learner's flavor.
        Ensemble ensemble = testbed.ensemble(
                List.of(column.leader(), column.leader(), column.followers()), Synchronization.SETTINGS);
        return () -> {
            Map<String, String> kinds =
                    Synchronization.kinds(ensemble.asProcesses().startLedBy(3));
            kinds.forEach((situation, kind) -> page.recordResult(situation, column, kind));
        };
    }

    private Step directory(DirectoryHandover handover) {
        Ensemble alone = testbed.ensemble(List.of(handover.other()), handover.settings());
        if (handover.name().equals(DirectoryHandover.AFTER_CRASH)) {
            alone.asProcesses();
        }
        return () -> {
            step(handover.name(), Column.FROM_APACHE, () -> handover.from(alone));
            step(handover.name(), Column.TO_APACHE, () -> handover.back(alone));
            alone.stop();
        };
    }

    private static void runAll(List<Step> steps) throws Exception {
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            List<Future<Step>> taken = steps.stream()
                    .map(step -> threads.submit(() -> {
                        step.run();
                        return step;
                    }))
                    .toList();
            for (Future<Step> one : taken) {
                Step _ = one.get();
            }
        }
    }

    private void recordOutcome(Column column, List<Feature> features, Map<String, Throwable> failed) {
        for (Feature feature : features) {
            recordOutcome(feature.name(), column, failed.get(feature.name()));
        }
    }

    private synchronized void recordOutcome(String name, Column column, @Nullable Throwable failure) {
        page.recordResult(name, column, failure == null ? CompatibilityPage.PASSED : CompatibilityPage.FAILED);
        if (failure != null) {
            failures.put(name + ", " + column.title(), failure);
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private void step(String name, Column column, Step step) {
        try {
            step.run();
            recordOutcome(name, column, null);
        } catch (Exception | AssertionError e) {
            recordOutcome(name, column, e);
        }
    }
}
