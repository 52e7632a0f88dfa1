package io.quorate.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Load;
import io.quorate.acceptance.soak.Plan.Step;
import io.quorate.acceptance.soak.report.Gauge;
import io.quorate.acceptance.soak.report.Report;
import io.quorate.acceptance.soak.report.Resources;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Failures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/// One run: openings on new ensembles, then rounds on the last of them until the time is over.
final class Soak {
    /// The soak does not downgrade, so each upgrade needs a new ensemble. There is one more for each such period.
    private static final Duration OPENING_PERIOD = Duration.ofMinutes(40);

    /// After a step, latencies are measured for this long.
    private static final Duration CALM = Duration.ofSeconds(2);

    /// Only catches a call that never returns.
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

    private static final int HEAP_READINGS = 120;
    private static final double MICROS_PER_MILLI = 1000;

    /// What a server without clients reports as zero.
    private static final List<String> LEFTOVERS =
            List.of("zk_global_sessions", "zk_ephemerals_count", "zk_watch_count", "zk_client_memory_bytes");

    private final Testbed testbed;
    private final long seed;
    private final Duration length;
    private final Plan plan;
    private final Path directory;
    private final Report report;
    private @Nullable Servers servers;
    private @Nullable Load load;
    private String current = "the start";
    private int count;

    /// @param length of the rounds; the first one is completed in any case
    Soak(Testbed testbed, long seed, Duration length) throws IOException {
        this.testbed = testbed;
        this.seed = seed;
        this.length = length;
        plan = new Plan(seed);
        directory = Archive.TARGET.resolve("soak").resolve("seed-" + seed).toAbsolutePath();
        Testbed.remove(directory);
        report = new Report(Files.createDirectories(directory));
    }

    /// @param release the unpacked archive of the last release
    void run(Path release) throws IOException {
        log("Seed %d, %d minutes, server %d is long-lived. The report is in %s"
                .formatted(seed, length.toMinutes(), plan.longLived(), directory));
        // The first use trains the class cache, which must not count as part of a step.
        Path _ = Archive.unpackedOnce();
        try {
            for (long i = 0; i < length.dividedBy(OPENING_PERIOD); i++) {
                Steps steps = open(release);
                guarded("the end of this ensemble", () -> {
                    steps.load.pause();
                    steps.load.close();
                    steps.servers.killAll();
                });
            }
            Steps steps = open(release);
            runRounds(steps);
            end(steps);
        } catch (Exception | AssertionError e) {
            throw explain(e);
        } finally {
            report.write();
        }
        log("All checks have passed in %d steps.\n\n%s".formatted(count, report.trends()));
        assertThat(report.rising())
                .as("resources of the long-lived server that grow; see %s", directory)
                .isEmpty();
    }

    private Steps open(Path release) throws Exception {
        current = "the start of the last release";
        servers = new Servers(testbed, plan.longLived());
        var steps = new Steps(testbed, servers, release);
        load = steps.load;
        for (Step step : plan.opening()) {
            guarded(step.toString(), () -> {
                steps.perform(step);
                TreeImage _ = steps.pauseAndCheck();
                steps.load.resume();
            });
        }
        return steps;
    }

    private void runRounds(Steps steps) throws IOException {
        Member server = steps.servers.longLived;
        long startNanos = System.nanoTime();
        try (var resources = new Resources(server, length.dividedBy(HEAP_READINGS))) {
            for (int round = 0; ; round++) {
                for (Step step : plan.nextRound()) {
                    if (round > 0 && since(startNanos).compareTo(length) >= 0) {
                        return;
                    }
                    guarded(step.toString(), () -> performAndMeasure(steps, step, resources, startNanos));
                }
            }
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    private void performAndMeasure(Steps steps, Step step, Resources resources, long startNanos) throws Exception {
        Load.Latencies _ = steps.load.takeLatencies();
        steps.perform(step);
        Load.Latencies during = steps.load.takeLatencies();
        steps.load.runFor(CALM);
        TreeImage image = steps.pauseAndCheck();
        Load.Latencies after = steps.load.takeLatencies();
        Map<Gauge, Double> values = resources.measure();
        values.put(Gauge.ZNODES, (double) image.znodes().size());
        values.put(Gauge.WRITE_MEDIAN_MS, after.writes().getValueAtPercentile(50) / MICROS_PER_MILLI);
        values.put(Gauge.WRITE_P99_MS, after.writes().getValueAtPercentile(99) / MICROS_PER_MILLI);
        values.put(Gauge.READ_MEDIAN_MS, after.reads().getValueAtPercentile(50) / MICROS_PER_MILLI);
        values.put(Gauge.LONGEST_WRITE_MS, during.writes().getMaxValue() / MICROS_PER_MILLI);
        String role = steps.servers.longLived.awaitServing().name().toLowerCase(Locale.ROOT);
        report.add(since(startNanos), step.action().name(), role, values);
        steps.load.resume();
    }

    /// The clients leave nothing behind, and the files of the long-lived server are as good as its memory.
    private void end(Steps steps) throws IOException {
        guarded("the end", () -> {
            TreeImage before = steps.pauseAndCheck();
            steps.load.close();
            for (Member member : steps.servers.founders()) {
                for (String metric : LEFTOVERS) {
                    Eventually.passes(
                            "without clients, " + metric + " of " + member + " is 0",
                            () -> assertThat(member.metric(metric)).isZero());
                }
            }
            steps.servers.killAll();
            steps.servers.founders().forEach(steps.servers::start);
            steps.servers.ensemble.awaitServing();
            Backups.assertSame(
                    Load.durablePart(before),
                    Load.durablePart(steps.servers.commonTree()),
                    "the tree after a power failure");
            assertThat(steps.servers.problems()).as("problems of servers").isEmpty();
        });
    }

    private void guarded(String name, Executable step) throws IOException {
        current = "step " + ++count + ", " + name;
        log(current);
        assertTimeoutPreemptively(STEP_TIMEOUT, step);
    }

    /// An exit, a logged error or the failure of a client is often the cause of what the step has noticed.
    private AssertionError explain(Throwable failure) throws IOException {
        var facts = new ArrayList<>(List.of(Failures.brief(failure)));
        Files.write(
                directory.resolve("threads.txt"),
                Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                        .flatMap(thread -> Stream.concat(
                                Stream.of(thread.getThreadName()),
                                Stream.of(thread.getStackTrace()).map(frame -> "    " + frame)))
                        .toList());
        try {
            if (load != null) {
                load.throwIfFailed();
            }
        } catch (AssertionError e) {
            facts.add(Failures.brief(String.valueOf(e.getMessage())));
        }
        if (servers != null) {
            facts.addAll(servers.problems());
            for (Member member : servers.ensemble.running()) {
                // A JVM prints its threads on QUIT.
                Command.Outcome _ = Command.of(
                                "kill", "-QUIT", Long.toString(member.process().pid()))
                        .in(directory)
                        .run();
                facts.add("server %d: %s"
                        .formatted(member.id(), member.mode().map(Enum::name).orElse("not serving")));
            }
        }
        String message =
                "The soak with the seed %d has failed in %s: %s. The steps are in %s, the servers' files and logs in %s"
                        .formatted(seed, current, String.join("; ", facts), directory, testbed.directory());
        log(message);
        return new AssertionError(message, failure);
    }

    /// The time is that of the servers' logs.
    private void log(String text) throws IOException {
        String line = "%tT %s\n".formatted(LocalTime.now(ZoneId.systemDefault()), text);
        System.out.print(line);
        Files.writeString(directory.resolve("steps.log"), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
