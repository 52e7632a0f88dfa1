package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import io.quorate.benchmark.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PageTest {
    private static final List<String> SERVERS = List.of("Quorate", "Apache", "floor", "etcd");

    private static Sample sample(String candidate, Workload workload, double operations) {
        return new Sample(
                candidate,
                workload,
                1,
                new Outcome(Map.of(Quantity.OPERATIONS, operations, Quantity.FLUSHES, 0.0), Map.of()));
    }

    private static RunResult run(Summary summary) {
        var conditions = new RunConditions(
                "a machine",
                2,
                "a CPU",
                0,
                "any",
                "ext4",
                List.of("-Xint"),
                "--rounds 3",
                Map.of("Apache", "3.10.0-9d27, built"));
        return new RunResult(Instant.EPOCH.toString(), conditions, summary, List.of());
    }

    /// The figures of Quorate, ZooKeeper, the floor and etcd, as many as are given.
    private static List<Sample> samples(String workload, Quantity quantity, double... figures) {
        return IntStream.range(0, figures.length)
                .mapToObj(i -> new Sample(
                        SERVERS.get(i),
                        Workloads.named(workload),
                        1,
                        new Outcome(Map.of(quantity, figures[i]), Map.of())))
                .toList();
    }

    /// Throughput and CPU time in one sample.
    private static List<Sample> busy(String name, double... operations) {
        Workload workload = Workloads.named(name);
        return IntStream.range(0, operations.length)
                .mapToObj(i -> {
                    var figures = Map.of(
                            Quantity.OPERATIONS,
                            operations[i],
                            Quantity.SERVER_CPU,
                            600 / operations[i],
                            Quantity.FLUSHES,
                            0.0);
                    return new Sample(SERVERS.get(i), workload, 1, new Outcome(figures, Map.of()));
                })
                .toList();
    }

    private static Path page(Path directory, List<Sample> samples) throws IOException {
        return Page.write(directory, List.of(run(Summary.of(SERVERS, samples))), null);
    }

    @Test
    void theMainPageOpensWithThreeServersAndTheOtherHasAllFigures(@TempDir Path directory) throws Exception {
        var samples = new ArrayList<Sample>();
        samples.addAll(busy("ensemble-set-30x10-spread", 600, 100, 1200, 50));
        samples.addAll(busy("ensemble-create-30x10-spread", 400, 100, 1200, 50));
        samples.addAll(busy("ensemble-get-30x10-spread", 800, 100, 1200, 50));
        samples.addAll(busy("get-10", 300, 100, 900));

        assertThat(page(directory, samples))
                .content()
                .startsWith("""
                        # Performance

                        On three servers, Quorate handles 6.00 times as many writes per second as ZooKeeper 3.10.0,
                        4.00 times as many creates and 8.00 times as many reads. A write takes 0.167 of its CPU time.

                        On three servers, Quorate handles 12.0 times as many writes per second as etcd,
                        """)
                .contains(
                        "| operations per second | Quorate | ZooKeeper | etcd | floor | to ZooKeeper | to etcd | to floor | goal |",
                        "| three servers: write | 600 | 100 | 50.0 | 1,200 | 6.00 (6.00 to 6.00) | 12.0 (12.0 to 12.0)"
                                + " | 0.500 (0.500 to 0.500) | 6.00 met |",
                        "| three servers: write | 1.00 | 6.00 | 12.0 | 0.500 | 0.167 (0.167 to 0.167) |",
                        "| 0.140 missed |",
                        "(pictures/performance-throughput.svg)")
                .doesNotContain("as floor", "Latency", "| 300 |");
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .contains(Workloads.named("get-10").description() + " | 300 | 100 |  | 900 | 3.00 (3.00 to 3.00) |")
                // All flush counts are zero.
                .doesNotContain(Quantity.FLUSHES.heading());
        var svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.resolve("pictures/performance-throughput.svg").toFile());
        assertThat(svg.getElementsByTagName("rect").getLength())
                .as("background, legend, and bars of three workloads")
                .isEqualTo(1 + 3 + 3 * 3);
    }

    /// The goals are 10 times ZooKeeper's throughput and 0.07 of its CPU time.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPERATIONS | 1000 | 800  | 10.0 met
            OPERATIONS | 900  | 1100 | 10.0 missed
            OPERATIONS | 600  | 800  | 10.0 missed; beyond the floor (8.00), within a quarter of it
            OPERATIONS | 590  | 800  | 10.0 missed; beyond the floor (8.00), not within a quarter of it
            SERVER_CPU | 9    | 6    | 0.070 missed
            SERVER_CPU | 10   | 8    | 0.070 missed; beyond the floor (0.080), within a quarter of it
            SERVER_CPU | 11   | 8    | 0.070 missed; beyond the floor (0.080), not within a quarter of it
            """)
    void aGoalBeyondTheFloorSaysHowNearTheFloorIs(
            Quantity quantity, double ours, double floor, String goal, @TempDir Path directory) throws Exception {
        assertThat(page(directory, samples("get-30x10", quantity, ours, 100, floor)))
                .content()
                .contains("| " + goal + " |\n");
    }

    @Test
    void memoryFollowsThroughput(@TempDir Path directory) throws Exception {
        var samples = new ArrayList<>(samples("memory-busy", Quantity.RESIDENT, 100, 200));
        samples.addAll(busy("get-30x10", 1, 1, 1));
        assertThat(page(directory, samples))
                .content()
                .contains("| under load: 5,000 writes/s | 100 | 200 | 0.500 (0.500 to 0.500) |")
                .containsSubsequence("## Throughput and CPU time", "## Memory");
    }

    @Test
    void thePageShowsEveryStepOfTheDefaultRun() {
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        Stream.of(Quantity.values()).forEach(quantity -> figures.put(quantity, 1.0));
        var samples = new ArrayList<Sample>();
        String before = "";
        for (Step step : DefaultRun.steps()) {
            samples.add(new Sample("Quorate", step.workload(), 1, new Outcome(figures, Map.of())));
            RunResult run = run(Summary.of(SERVERS, samples));
            String sections = new Overview(run.summary(), run.conditions(), _ -> "").sections();
            assertThat(sections).as(step.workload().name()).isNotEqualTo(before);
            assertThat(step.rounds()).as(step.workload().name()).isGreaterThanOrEqualTo(3);
            before = sections;
        }
    }

    @Test
    void aRunWithoutThoseFiguresNamesTheOtherPage(@TempDir Path directory) throws Exception {
        Summary summary = Summary.of(List.of("Quorate"), List.of(sample("Quorate", Workloads.named("get-10"), 1)));
        assertThat(Page.write(directory, List.of(run(summary)), null))
                .content()
                .contains("`performance-all.md`")
                .doesNotContain("|", ".svg");
    }

    @Test
    void showsTheRatiosOfAnEarlierRun(@TempDir Path directory) throws Exception {
        Workload workload = Workloads.named("get-10");
        List<String> both = List.of("Quorate", "Apache");
        var before = List.of(sample("Quorate", workload, 200), sample("Apache", workload, 100));
        Path file = store(directory, both, before);
        var now = List.of(sample("Quorate", workload, 300), sample("Apache", workload, 100));
        Page.write(directory, List.of(run(Summary.of(both, now))), ResultFile.read(file));
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .contains("| 300 | 100 | 3.00 (3.00 to 3.00) | 2.00 (2.00 to 2.00) |");
        for (String other : List.of("{}", "<xml/>")) {
            Files.writeString(file, other);
            assertThatThrownBy(() -> ResultFile.read(file)).hasMessageContaining("not a result file of the benchmark");
        }
    }

    private static Path store(Path directory, List<String> candidates, List<Sample> samples) throws IOException {
        return ResultFile.write(directory, run(Summary.of(candidates, samples)), samples);
    }

    /// Only the floor runs the `disk` workload, so its ratio to Quorate is NaN.
    @Test
    void aResultFileReproducesItsPage(@TempDir Path directory) throws Exception {
        var samples = List.of(
                sample("Quorate", Workloads.named("get-30x10"), 200),
                sample("floor", Workloads.named("get-30x10"), 100),
                sample("floor", Workloads.named("disk"), 100));
        RunResult stored = ResultFile.read(store(directory, List.of("Quorate", "floor"), samples));

        Path again = Page.write(directory, List.of(stored), stored);

        assertThat(again)
                .content()
                .contains("a machine", "a CPU", "-Xint", "--rounds 3", "| one server: read | 200 |")
                .doesNotContain("From run");
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .contains("run of 1970-01-01T00:00:00Z", Workloads.named("disk").description() + " |  | 100 |")
                .doesNotContain("NaN", "Infinity");
    }

    private static Sample failover(String candidate, int round, double cutOff, double longestMillis) {
        var figures = Map.of(
                Quantity.CUT_OFF, cutOff, Quantity.FAILED_WRITES, 4 * cutOff, Quantity.LONGEST_WRITE, longestMillis);
        return new Sample(candidate, Workloads.named("failover-killed"), round, new Outcome(figures, Map.of()));
    }

    @Test
    void changesOfLeaderShowTheWorstRound(@TempDir Path directory) throws Exception {
        var samples = new ArrayList<Sample>();
        for (int round = 1; round <= 3; round++) {
            samples.add(failover("Quorate", round, 0, 100 * round));
            samples.add(failover("Apache", round, 8, 1000 * round));
            samples.add(failover("etcd", round, 0, 1500));
        }
        samples.add(sample("Quorate", Workloads.named("get-30x10"), 200));
        samples.add(sample("Apache", Workloads.named("get-30x10"), 100));
        RunResult stored = ResultFile.read(store(directory, List.of("Quorate", "Apache", "etcd"), samples));

        assertThat(Page.write(directory, List.of(stored), null))
                .content()
                .contains(
                        "| is killed | Quorate | 0 (0) | 0 (0) | 200 (300) | 0 / 0 / 250 met |",
                        "|  | ZooKeeper | 8 (8) | 32 (32) | 2,000 (3,000) |  |",
                        "|  | etcd | 0 (0) | 0 (0) | 1,500 (1,500) |  |")
                .doesNotContain("| to etcd", "is frozen");
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .containsSubsequence("| work | Quorate | ZooKeeper | to ZooKeeper | goal |", "| 0 | 8 | 0 |", "0 met");
    }

    @Test
    void lockAndRegistryShareATable(@TempDir Path directory) throws Exception {
        Workload registry = Workloads.named("recipe-registry-small");
        var samples = List.of(
                sample("Quorate", Workloads.named("recipe-lock"), 400),
                sample("Apache", Workloads.named("recipe-lock"), 100),
                new Sample("Quorate", registry, 1, new Outcome(Map.of(Quantity.SENT, 20.0), Map.of())),
                new Sample("Apache", registry, 1, new Outcome(Map.of(Quantity.SENT, 40.0), Map.of())));
        RunResult stored = ResultFile.read(store(directory, List.of("Quorate", "Apache"), samples));

        assertThat(Page.write(directory, List.of(stored), null))
                .content()
                .contains(
                        "| lock: handovers per second | 400 | 100 | 4.00 (4.00 to 4.00) | 3.00 met |",
                        "| registry: sent to the clients, MB | 20.0 | 40.0 | 0.500 (0.500 to 0.500) |  |")
                .doesNotContain("until all views");
    }

    @Test
    void theLastRunOfAWorkloadWins(@TempDir Path directory) throws Exception {
        List<String> candidates = List.of("Quorate");
        var first = List.of(
                sample("Quorate", Workloads.named("get-30x10"), 200),
                sample("Quorate", Workloads.named("set-30x10"), 300));
        var second = List.of(sample("Quorate", Workloads.named("get-30x10"), 400));
        Page.write(directory, List.of(run(Summary.of(candidates, first)), run(Summary.of(candidates, second))), null);
        assertThat(directory.resolve("performance.md"))
                .content()
                .contains(
                        "| one server: read | 400 |",
                        "| one server: write | 300 |",
                        "From run 1, run 2.",
                        "run 2 of 1970-01-01T00:00:00Z: get-30x10")
                .doesNotContain("| 200 |");
    }
}
