package io.quorate.acceptance.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.released.ReleaseBuild;
import io.quorate.simulation.operator.OperatorRun;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.report.Counters;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random sequences of an operator, on real servers. The files of a failed sequence are kept in
/// `target/operator`, and the sequence is repeated on ZooKeeper for comparison.
///
/// | property | meaning |
/// | --- | --- |
/// | `tests.firstSeed`, `operator.sequences` | the seeds, which the shards share |
/// | `operator.seed` | only these seeds, separated by commas |
/// | `operator.parallel` | how many sequences run at once |
/// | `operator.control` | every server is ZooKeeper, and failures are only printed |
@Tag("long")
final class RealOperatorTest extends OnTestbed {
    private static final boolean CONTROL = Boolean.getBoolean("operator.control");

    /// @param failure null if the sequence has passed
    private record Result(Counters counters, @Nullable String failure) {}

    @Test
    void sequencesKeepTheRules() throws Exception {
        Path lastRelease = ReleaseBuild.last().home();
        Path _ = Archive.unpackedOnce();
        List<Callable<Result>> runs = seeds().stream()
                .<Callable<Result>>map(seed -> () -> runAndCompare(Sequence.of(seed), lastRelease))
                .toList();
        var counters = new Counters();
        var failures = new ArrayList<String>();
        try (var threads = Executors.newFixedThreadPool(Integer.getInteger("operator.parallel", 4))) {
            for (Future<Result> run : threads.invokeAll(runs)) {
                Result result = run.get();
                counters.add(result.counters());
                Optional.ofNullable(result.failure()).ifPresent(failures::add);
            }
        }
        System.out.printf("Operator: %d sequences, %d failed%n", runs.size(), failures.size());
        counters.counts().forEach((what, times) -> System.out.printf("%,14d  %s%n", times, what));
        if (!CONTROL) {
            assertThat(failures).isEmpty();
            assertThat(counters.get("writes acknowledged")).isGreaterThanOrEqualTo(runs.size());
        }
    }

    private static List<Long> seeds() {
        String named = System.getProperty("operator.seed");
        if (named != null) {
            return Stream.of(named.split(",", -1)).map(Long::valueOf).toList();
        }
        long first = Long.getLong("tests.firstSeed", 1);
        String[] shard = System.getProperty("tests.shard", "1/1").split("/", -1);
        return IntStream.range(0, Integer.getInteger("operator.sequences", 100))
                .filter(index -> index % Integer.parseInt(shard[1]) + 1 == Integer.parseInt(shard[0]))
                .mapToObj(index -> first + index)
                .toList();
    }

    private Result runAndCompare(Sequence sequence, Path lastRelease) throws Exception {
        Result result = run(sequence, lastRelease, CONTROL);
        if (CONTROL || result.failure() == null) {
            return result;
        }
        boolean passes = run(sequence, lastRelease, true).failure() == null;
        return new Result(result.counters(), result.failure() + "\n  ZooKeeper " + (passes ? "passes" : "fails, too"));
    }

    private Result run(Sequence sequence, Path lastRelease, boolean isControl) throws Exception {
        String name = (isControl ? "control-" : "seed-") + sequence.seed();
        var counters = new Counters();
        var site = new RealSite(testbed, sequence, lastRelease, isControl, counters);
        long began = System.nanoTime();
        String failure = null;
        try (site) {
            new OperatorRun(sequence, site, counters).run();
        } catch (RuntimeException | AssertionError e) {
            failure = "%s%n  %s%n  Files and logs: %s".formatted(sequence, e, keep(site.directory(), name, e));
        }
        Testbed.remove(site.directory());
        System.out.println("Operator %s (%d steps, %s), %d s: %s"
                .formatted(
                        name,
                        sequence.steps().size(),
                        Setup.of(sequence.seed()),
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                        failure == null ? "passed" : "FAILED\n" + failure));
        return new Result(counters, failure);
    }

    private static Path keep(Path directory, String name, Throwable failure) throws IOException {
        try (var out = new PrintWriter(Files.newBufferedWriter(directory.resolve("failure.txt")))) {
            failure.printStackTrace(out);
        }
        Path kept = Files.createDirectories(Archive.TARGET.resolve("operator")).resolve(name);
        Testbed.remove(kept);
        return Files.move(directory, kept);
    }
}
