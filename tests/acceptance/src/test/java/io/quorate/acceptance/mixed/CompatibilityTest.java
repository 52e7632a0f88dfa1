package io.quorate.acceptance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.load.Parallel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.MultipleFailuresError;

/// Checks `docs/compatibility.md`: each feature is tested in each applicable column, and the results must match the
/// page. `-Dcompatibility.write=true` writes the tested cells.
final class CompatibilityTest extends OnTestbed {
    private static final Path PAGE = Archive.CHECKOUT.resolve("docs/compatibility.md");

    private final CompatibilityPage page = new CompatibilityPage(Stream.of(
                    ClientFeatures.FEATURES.stream().map(Feature::name),
                    Failovers.FEATURES.stream().map(Feature::name),
                    Arrays.stream(Membership.values()).map(Membership::title),
                    Synchronization.SITUATIONS.stream(),
                    DirectoryHandover.ALL.stream().map(DirectoryHandover::name))
            .flatMap(names -> names)
            .toList());

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /// Lets ZooKeeper's classes in the test's JVM read files with TTL znodes.
    @BeforeEach
    void enableExtendedTypes() {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        testbed.closing(() -> System.clearProperty("zookeeper.extendedTypesEnabled"));
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADING", "FOLLOWING"})
    @Tag("long")
    void ensemblesOfBothDoWhatThePageSays(Column column) throws Exception {
        checkFeatures(column, Failovers.ESSENTIAL);
        checkSynchronization(column);
        assertThatThePageIsRight();
    }

    /// `ApacheFilesTest` has the other kinds of snapshots, without servers.
    @Test
    @Tag("long")
    void directoriesAreReadAsThePageSays() throws Exception {
        List.of(DirectoryHandover.AFTER_CRASH, DirectoryHandover.TORN_LOG).forEach(this::checkDirectory);
        assertThatThePageIsRight();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TO_APACHE")
    @Tag("long")
    void thePageSaysWhatIsSeen(Column column) throws Exception {
        if (column == Column.FROM_APACHE) {
            DirectoryHandover.ALL.forEach(this::checkDirectory);
        } else {
            checkFeatures(column, Failovers.of(column.three()));
            checkSynchronization(column);
            checkMemberships(column);
        }
        if (Boolean.getBoolean("compatibility.write")) {
            Files.writeString(PAGE, page.text(Files.readString(PAGE)));
        }
        assertThatThePageIsRight();
    }

    @Test
    void thePageHasTheseRowsAndColumns() throws Exception {
        String written = Files.readString(PAGE);
        assertThat(written).as("-Dcompatibility.write=true writes it").isEqualTo(page.text(written));
    }

    /// @param leader the largest id of a majority
    @ParameterizedTest
    @CsvSource({
        "2, APACHE APACHE QUORATE",
        "2, APACHE QUORATE QUORATE",
        "4, APACHE QUORATE APACHE QUORATE APACHE",
        "3, QUORATE APACHE APACHE QUORATE QUORATE",
        "5, APACHE APACHE APACHE APACHE QUORATE",
        "5, QUORATE QUORATE QUORATE QUORATE APACHE"
    })
    @Tag("long")
    void mixesWithoutAColumnHaveAllFeatures(int leader, String names) throws Exception {
        List<Flavor> flavors = Stream.of(names.split(" ")).map(Flavor::valueOf).toList();
        Ensemble ensemble = testbed.ensemble(flavors, ClientFeatures.SETTINGS).startLedBy(leader);
        Parallel.forEach(ClientFeatures.FEATURES, feature -> feature.check().accept(ensemble));
        Failovers.FEATURES.forEach(feature -> feature.check().accept(ensemble));
    }

    private void assertThatThePageIsRight() throws IOException {
        List<String> differences = page.differences(Files.readString(PAGE));
        if (!differences.isEmpty()) {
            throw new MultipleFailuresError("results that differ from " + PAGE + ": " + differences, failures);
        }
    }

    private void checkFeatures(Column column, List<Feature> failovers) throws Exception {
        Ensemble ensemble =
                testbed.ensemble(column.three(), ClientFeatures.SETTINGS).startLedBy(3);
        Parallel.forEach(ClientFeatures.FEATURES, feature -> check(feature, column, ensemble));
        failovers.forEach(feature -> check(feature, column, ensemble));
        ensemble.stop();
    }

    private void checkSynchronization(Column column) throws Exception {
        // Server 3 has the learner's flavor.
        Ensemble ensemble = testbed.ensemble(
                List.of(column.leader(), column.leader(), column.followers()), Synchronization.SETTINGS);
        Synchronization.kinds(ensemble.asProcesses().startLedBy(3))
                .forEach((situation, kind) -> page.recordResult(situation, column, kind));
    }

    private void checkMemberships(Column column) throws Exception {
        for (Membership membership : column.isOlder() ? Membership.WITH_EACH_RELEASE : Set.of(Membership.values())) {
            var feature = new Feature(membership.title(), ensemble -> membership.check(ensemble.startLedBy(3)));
            check(feature, column, membership.ensemble(testbed, column.three()));
        }
    }

    private void checkDirectory(DirectoryHandover handover) {
        Ensemble alone = testbed.ensemble(List.of(handover.other()), handover.settings());
        if (handover.equals(DirectoryHandover.AFTER_CRASH)) {
            alone.asProcesses();
        }
        check(new Feature(handover.name(), handover::from), Column.FROM_APACHE, alone);
        check(new Feature(handover.name(), handover::back), Column.TO_APACHE, alone);
        alone.stop();
    }

    private void check(Feature feature, Column column, Ensemble ensemble) {
        try {
            feature.check().accept(ensemble);
            page.recordResult(feature.name(), column, CompatibilityPage.PASSED);
        } catch (RuntimeException | AssertionError e) {
            page.recordResult(feature.name(), column, CompatibilityPage.FAILED);
            failures.add(e);
        }
    }
}
