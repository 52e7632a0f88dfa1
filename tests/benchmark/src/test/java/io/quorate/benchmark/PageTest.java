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
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PageTest {
    private static Sample sample(String candidate, Workload workload, double operations) {
        return new Sample(
                candidate,
                workload,
                1,
                new Outcome(Map.of(Quantity.OPERATIONS, operations, Quantity.FLUSHES, 0.0), Map.of()));
    }

    private static RunResult run(Summary summary) {
        return new RunResult("today", new RunConditions("any", 2, 0, "any", "ext4", List.of(), "", Map.of()), summary);
    }

    private static Workload workload(String name) {
        return Workloads.all().stream()
                .filter(workload -> workload.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theMainPageHasTheMainFiguresAndTheOtherHasAll(@TempDir Path directory) throws Exception {
        var samples = new ArrayList<Sample>();
        for (String name : List.of("get-50x20", "set-50x20", "get-10")) {
            samples.add(sample("Quorate", workload(name), 300));
            samples.add(sample("<other>", workload(name), 100));
            samples.add(sample("floor", workload(name), 900));
        }
        Summary summary = Summary.of(List.of("Quorate", "<other>", "floor"), samples);

        Path page = Page.write(directory, List.of(run(summary)), null);

        assertThat(page)
                .content()
                .contains(
                        "Quorate answers 3.00 times as many reads per second as <other>, and 3.00 times as many writes.",
                        "| read | 300 | 100 | 3.00 (3.00 to 3.00) |",
                        "(pictures/performance-throughput.svg)")
                .doesNotContain("floor", "Latency");
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .contains(workload("get-10").description() + " | 300 | 100 | 900 | 3.00 (3.00 to 3.00) |")
                // All flush counts are zero.
                .doesNotContain(Quantity.FLUSHES.heading());
        var svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.resolve("pictures/performance-throughput.svg").toFile());
        assertThat(svg.getElementsByTagName("rect").getLength())
                .as("background, legend, and bars of two workloads")
                .isEqualTo(1 + 2 + 2 * 2);
    }

    @Test
    void memoryComesFirst(@TempDir Path directory) throws Exception {
        var samples = new ArrayList<Sample>();
        for (String name : List.of("Quorate", "Apache")) {
            double resident = name.equals("Quorate") ? 100 : 200;
            var memory = Map.of(Quantity.RESIDENT, resident, Quantity.PROPORTIONAL, resident - 20);
            samples.add(new Sample(name, workload("memory-burst"), 1, new Outcome(memory, Map.of())));
            samples.add(sample(name, workload("get-50x20"), 1));
        }
        Path page = Page.write(directory, List.of(run(Summary.of(List.of("Quorate", "Apache"), samples))), null);
        assertThat(page)
                .content()
                .contains("| right after 500,000 writes | 100 | 200 | 0.500 (0.500 to 0.500) | 80.0 | 180 |")
                .containsSubsequence("## Memory", "## Throughput and CPU time");
    }

    @Test
    void aRunWithoutThoseFiguresNamesTheOtherPage(@TempDir Path directory) throws Exception {
        Summary summary = Summary.of(List.of("Quorate"), List.of(sample("Quorate", workload("get-10"), 1)));
        assertThat(Page.write(directory, List.of(run(summary)), null))
                .content()
                .contains("`performance-all.md`")
                .doesNotContain("|", ".svg");
    }

    @Test
    void showsTheRatiosOfAnEarlierRun(@TempDir Path directory) throws Exception {
        Workload workload = workload("get-10");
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
        var conditions = new RunConditions("a machine", 2, 0, "any", "ext4", List.of("-Xint"), "--rounds 3", Map.of());
        return ResultFile.write(directory, Instant.EPOCH, conditions, samples, Summary.of(candidates, samples));
    }

    /// Only the floor runs the `disk` workload, so its ratio to Quorate is NaN.
    @Test
    void aResultFileReproducesItsPage(@TempDir Path directory) throws Exception {
        var samples = List.of(
                sample("Quorate", workload("get-50x20"), 200),
                sample("floor", workload("get-50x20"), 100),
                sample("floor", workload("disk"), 100));
        RunResult stored = ResultFile.read(store(directory, List.of("Quorate", "floor"), samples));

        Path again = Page.write(directory, List.of(stored), stored);

        assertThat(again)
                .content()
                .contains("a machine", "-Xint", "--rounds 3", "| read | 200 |")
                .doesNotContain("From run", "joins");
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .contains("run 1 of 1970-01-01T00:00:00Z", workload("disk").description() + " | | 100 |")
                .doesNotContain("NaN", "Infinity");
    }

    private static Sample failover(String candidate, int round, double cutOff, double longestMillis) {
        var figures = Map.of(
                Quantity.CUT_OFF, cutOff, Quantity.FAILED_WRITES, 4 * cutOff, Quantity.LONGEST_WRITE, longestMillis);
        return new Sample(candidate, workload("failover-killed"), round, new Outcome(figures, Map.of()));
    }

    @Test
    void changesOfLeaderShowTheWorstRoundAndAreTheOnlyTableWithEtcd(@TempDir Path directory) throws Exception {
        var samples = new ArrayList<Sample>();
        for (int round = 1; round <= 3; round++) {
            samples.add(failover("Quorate", round, 0, 100 * round));
            samples.add(failover("Apache", round, 8, 1000 * round));
            samples.add(failover("etcd", round, 0, 1500));
        }
        samples.add(sample("Quorate", workload("get-50x20"), 200));
        samples.add(sample("Apache", workload("get-50x20"), 100));
        RunResult stored = ResultFile.read(store(directory, List.of("Quorate", "Apache", "etcd"), samples));

        assertThat(Page.write(directory, List.of(stored), null))
                .content()
                .contains(
                        "| is killed | Quorate | 0 (0) | 0 (0) | 200 (300) | 0 / 0 / 250 met |",
                        "|  | ZooKeeper | 8 (8) | 32 (32) | 2,000 (3,000) |  |",
                        "|  | etcd | 0 (0) | 0 (0) | 1,500 (1,500) |  |")
                .doesNotContain("etcd, ops/s", "is frozen");
        assertThat(directory.resolve("performance-all.md"))
                .content()
                .containsSubsequence("| work | Quorate | ZooKeeper | to ZooKeeper | goal |", "| 0 | 8 | 0 |", "0 met");
    }

    @Test
    void lockAndRegistryShowTheirGoals(@TempDir Path directory) throws Exception {
        Workload registry = workload("recipe-registry");
        var samples = List.of(
                sample("Quorate", workload("recipe-lock"), 400),
                sample("Apache", workload("recipe-lock"), 100),
                new Sample("Quorate", registry, 1, new Outcome(Map.of(Quantity.SENT, 20.0), Map.of())),
                new Sample("Apache", registry, 1, new Outcome(Map.of(Quantity.SENT, 40.0), Map.of())));
        RunResult stored = ResultFile.read(store(directory, List.of("Quorate", "Apache"), samples));

        assertThat(Page.write(directory, List.of(stored), null))
                .content()
                .contains(
                        "| lock: handovers per second | 400 | 100 | 4.00 (4.00 to 4.00) | 3.00 met |",
                        "| registry: sent to the clients, MB | 20.0 | 40.0 | 0.500 (0.500 to 0.500) | 0.100 missed |")
                .doesNotContain("Curator on both");
    }

    @Test
    void theLastRunOfAWorkloadWins(@TempDir Path directory) throws Exception {
        List<String> candidates = List.of("Quorate");
        var first =
                List.of(sample("Quorate", workload("get-50x20"), 200), sample("Quorate", workload("set-50x20"), 300));
        var second = List.of(sample("Quorate", workload("get-50x20"), 400));
        Page.write(directory, List.of(run(Summary.of(candidates, first)), run(Summary.of(candidates, second))), null);
        assertThat(directory.resolve("performance.md"))
                .content()
                .contains("| read | 400 |", "| write | 300 |", "From run 1, run 2.", "joins 2 runs")
                .doesNotContain("| 200 |");
    }
}
