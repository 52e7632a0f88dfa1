package io.quorate.benchmark.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apache.ApacheServer;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.recipes.RecipeClient.Instance;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(180)
final class ScenariosTest {
    private static final Duration BRIEF = Duration.ofMillis(1);

    @TempDir
    private Path directory;

    private ApacheServer server;

    @BeforeEach
    void start() {
        server = new ApacheServer(directory.resolve("data"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private RecipeClient.Connector connector(Library library) {
        return library.connector(List.of(server.address()));
    }

    @ParameterizedTest
    @EnumSource
    void everyContenderGetsTheLock(Library library) throws Exception {
        try (var contest = new LockContest(connector(library).connectMany(2), 3, 3, 1, directory.resolve("counters"))) {
            Measurement measured = contest.measure(BRIEF);
            assertThat(measured.errors()).isEmpty();
            assertThat(measured.operations()).isGreaterThan(3);
            assertThat(measured.nanosPerOperation()).isFinite().isPositive();
        }
    }

    @ParameterizedTest
    @EnumSource
    void allViewsBecomeRightAfterARestart(Library library) throws Exception {
        try (var registry = new RegistryRestart(connector(library), server.address(), 10, 2)) {
            Measurement measured = registry.measure(BRIEF);
            assertThat(measured.errors()).isEmpty();
            assertThat(measured.nanosPerOperation()).isPositive();
        }
    }

    @Test
    void aViewMustEqualTheTruthInEveryField() throws Exception {
        var expected = new RecipeClient.Instance("a", "10.0.0.1", 1);
        try (RecipeClient client = connector(Library.CURATOR).connect(0)) {
            client.register(expected);
            var consumer = new RegistryRestart.Consumer(client);
            // The start of Curator's cache can return before the cache is filled.
            Eventually.holds("the view is right", () -> consumer.sees(Set.of(expected)));
            assertThat(consumer.sees(Set.of(new RecipeClient.Instance("a", "10.0.0.1", 2))))
                    .isFalse();
            assertThat(consumer.sees(Set.of())).isFalse();
        }
    }

    @Test
    void aLockThatExcludesNothingFailsTheMeasurement() throws Exception {
        Path file = directory.resolve("counters");
        // Each has one thread, so only the file can show an overlap.
        try (var one = new LockContest(List.of(new NoLock()), 1, 1, 2, file);
                var other = new LockContest(List.of(new NoLock()), 1, 1, 2, file);
                var executor = Executors.newSingleThreadExecutor()) {
            Eventually.passes("the holders overlap", () -> {
                var measured = executor.submit(() -> other.measure(BRIEF));
                assertThat(one.measure(BRIEF).plus(measured.get()).errors())
                        .containsKeys(LockContest.OVERLAP, LockContest.OUT_OF_ORDER);
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyThreadLocksAKey(Library library) throws Exception {
        try (var keys = new LockPerKey(connector(library).connectMany(1), 3)) {
            assertThat(keys.measure(BRIEF).operations()).isGreaterThanOrEqualTo(3);
        }
    }

    @Test
    @Tag("long")
    void aProcessMeasuresOnRequestAndReportsItsFailure() throws Exception {
        List<String> servers = List.of(server.address());
        Path log = directory.resolve("log");
        List<String> lock = List.of(
                "lock", "2", "2", "2", "1", directory.resolve("counters").toString());
        try (var process = ScenarioProcess.start(Library.QUORATE, servers, lock, log)) {
            assertThat(ScenarioProcess.measure(List.of(process), BRIEF).operations())
                    .isGreaterThan(2);
            assertThat(ScenarioProcess.measure(List.of(process), BRIEF).errors())
                    .isEmpty();
        }
        assertThatThrownBy(() -> ScenarioProcess.start(Library.QUORATE, servers, List.of("lock", "many"), log))
                .isInstanceOf(LoadFailure.class)
                .hasMessageContainingAll("has exited", "many");
    }

    private static final class NoLock implements RecipeClient {
        @Override
        public Mutex lock(String path) {
            return section -> section.accept(0);
        }

        @Override
        public AutoCloseable register(Instance instance) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Supplier<List<Instance>> watch(Runnable changed) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
