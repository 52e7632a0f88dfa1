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
import java.util.function.LongConsumer;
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
        try (var contest = new LockContest(connector(library), 3)) {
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
            assertThat(consumer.sees(Set.of(expected))).isTrue();
            assertThat(consumer.sees(Set.of(new RecipeClient.Instance("a", "10.0.0.1", 2))))
                    .isFalse();
            assertThat(consumer.sees(Set.of())).isFalse();
        }
    }

    @Test
    void aLockThatExcludesNothingFailsTheMeasurement() throws Exception {
        try (var contest = new LockContest(_ -> new NoLock(), 4)) {
            Eventually.passes(
                    "the holders overlap",
                    () -> assertThat(contest.measure(BRIEF).errors())
                            .containsKeys(LockContest.OVERLAP, LockContest.OUT_OF_ORDER));
        }
    }

    @Test
    @Tag("long")
    void aProcessMeasuresOnRequestAndReportsItsFailure() throws Exception {
        List<String> servers = List.of(server.address());
        Path log = directory.resolve("log");
        try (var process = ScenarioProcess.start(Library.QUORATE, servers, List.of("lock", "2"), log)) {
            assertThat(process.measure(BRIEF).operations()).isGreaterThan(2);
            assertThat(process.measure(BRIEF).errors()).isEmpty();
        }
        assertThatThrownBy(() -> ScenarioProcess.start(Library.QUORATE, servers, List.of("lock", "many"), log))
                .isInstanceOf(LoadFailure.class)
                .hasMessageContainingAll("has exited", "many");
    }

    private static final class NoLock implements RecipeClient {
        @Override
        public void withLock(LongConsumer section) {
            section.accept(0);
        }

        @Override
        public void register(Instance instance) {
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
