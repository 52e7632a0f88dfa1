package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Stage;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks `docs/compatibility.md`: each feature is tested in each applicable column, and the results must match the
/// page. `-Dcompatibility.write=true` writes the tested cells.
final class CompatibilityTest {
    private static final Path PAGE = Path.of(System.getProperty("acceptance.sources", "src/test/java"))
            .resolve("../../../../../docs/compatibility.md")
            .normalize();

    /// The steps mostly wait, so several run concurrently.
    private static final int AT_ONCE = 2;

    @RegisterExtension
    final Stage stage = new Stage();

    private final Page page = new Page(Stream.of(
                    Clients.FEATURES.stream().map(Feature::name),
                    Changes.FEATURES.stream().map(Feature::name),
                    Arrays.stream(Membership.values()).map(Membership::title),
                    Synchronisation.SITUATIONS.stream(),
                    Passage.ALL.stream().map(Passage::name))
            .flatMap(names -> names)
            .toList());

    /// The failures by row and column.
    private final Map<String, Throwable> failures = new LinkedHashMap<>();

    /// The tests read data files with ZooKeeper's classes in this JVM.
    @BeforeAll
    static void letApacheKnowTtls() {
        ExtendedTypes.known(true);
    }

    @AfterAll
    static void restore() {
        ExtendedTypes.known(false);
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADING", "FOLLOWING"})
    void ensemblesOfBothDoWhatThePageSays(Column column) throws Exception {
        takeAll(List.of(together(column), synchronisation(column)));
        assertThatThePageIsRight();
    }

    @Test
    void directoriesAreReadAsThePageSays() throws Exception {
        // Of the older releases only the oldest: each needs five processes.
        takeAll(Passage.ALL.stream()
                .filter(passage -> passage.other() == Flavor.APACHE || passage.other() == Flavor.APACHE_3_4)
                .map(this::directory)
                .toList());
        assertThatThePageIsRight();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TO_APACHE")
    @Tag("long")
    void thePageSaysWhatIsSeen(Column column) throws Exception {
        takeAll(
                column == Column.FROM_APACHE
                        ? Passage.ALL.stream().map(this::directory).toList()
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
        var trials = new ArrayList<>(List.of(together(column), synchronisation(column)));
        for (Membership membership : column.isOlder() ? Membership.WITH_EACH_RELEASE : Set.of(Membership.values())) {
            Ensemble ensemble = membership.ensemble(stage, column.three());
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
        Ensemble ensemble = stage.ensemble(column.three(), Clients.SETTINGS);
        return () -> {
            ensemble.startLedBy(3);
            judge(column, Clients.FEATURES, Feature.tryTogether(Clients.FEATURES, ensemble));
            List<Feature> changes = Changes.of(column.three());
            judge(column, changes, Feature.tryInOrder(changes, ensemble));
            ensemble.stop();
        };
    }

    private Step synchronisation(Column column) {
        // Server 3 has the learner's flavor.
        Ensemble ensemble =
                stage.ensemble(List.of(column.leader(), column.leader(), column.followers()), Synchronisation.SETTINGS);
        return () -> {
            Map<String, String> kinds =
                    Synchronisation.kinds(ensemble.asProcesses().startLedBy(3));
            kinds.forEach((situation, kind) -> page.seen(situation, column, kind));
        };
    }

    private Step directory(Passage passage) {
        Ensemble alone = stage.ensemble(List.of(passage.other()), passage.settings());
        if (passage.name().equals(Passage.AFTER_CRASH)) {
            alone.asProcesses();
        }
        return () -> {
            step(passage.name(), Column.FROM_APACHE, () -> passage.from(alone));
            step(passage.name(), Column.TO_APACHE, () -> passage.back(alone));
            alone.stop();
        };
    }

    private static void takeAll(List<Step> steps) throws Exception {
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            List<Future<Step>> taken = steps.stream()
                    .map(step -> threads.submit(() -> {
                        step.take();
                        return step;
                    }))
                    .toList();
            for (Future<Step> one : taken) {
                Step _ = one.get();
            }
        }
    }

    private void judge(Column column, List<Feature> features, Map<String, Throwable> failed) {
        for (Feature feature : features) {
            judge(feature.name(), column, failed.get(feature.name()));
        }
    }

    private synchronized void judge(String name, Column column, @Nullable Throwable failure) {
        page.seen(name, column, failure == null ? Page.FINE : Page.FAILED);
        if (failure != null) {
            failures.put(name + ", " + column.title(), failure);
        }
    }

    private interface Step {
        void take() throws Exception;
    }

    private void step(String name, Column column, Step step) {
        try {
            step.take();
            judge(name, column, null);
        } catch (Exception | AssertionError e) {
            judge(name, column, e);
        }
    }
}
