package io.quorate.acceptance.soak.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportTest {
    @TempDir
    Path directory;

    /// One sample a minute.
    private Report run(int minutes, Gauge gauge, IntToDoubleFunction value) throws IOException {
        var report = new Report(directory);
        for (int minute = 1; minute <= minutes; minute++) {
            report.add(Duration.ofMinutes(minute), "KILL", "leader", Map.of(gauge, value.applyAsDouble(minute)));
        }
        return report;
    }

    @Test
    void aLeakBelowASawtoothIsFound() throws IOException {
        Report report = run(120, Gauge.LIVE_HEAP_MIB, minute -> 20 + minute % 7 + minute * 0.1);
        report.write();

        assertThat(report.rising()).containsExactly(Gauge.LIVE_HEAP_MIB);
        assertThat(directory.resolve("trends.md")).content().containsPattern("Live heap.*\\| 6 \\| 4 \\| RISES");
        assertThat(directory.resolve("soak.svg")).content().contains("RISES").doesNotContain("NaN", "Infinity");
        assertThat(directory.resolve("samples.tsv")).content().contains("\n60\tKILL\tleader\t21.1\t\t");
    }

    @Test
    void aWarmUpASawtoothAndOutliersAreNoLeak() throws IOException {
        Report report =
                run(120, Gauge.LIVE_HEAP_MIB, minute -> Math.min(minute, 35) + minute % 7 + (minute > 116 ? 100 : 0));

        assertThat(report.rising()).isEmpty();
        assertThat(report.trends()).containsPattern("Live heap.*no slope");
    }

    @Test
    void aShortRunIsNotJudged() throws IOException {
        Report report = run(14, Gauge.THREADS, minute -> minute * 10);

        assertThat(report.rising()).isEmpty();
        assertThat(report.trends()).containsPattern("Threads.*\\| 600 \\| 5 \\| run too short");
    }

    @Test
    void timeIsNeverJudged() throws IOException {
        assertThat(run(30, Gauge.WRITE_P99_MS, minute -> minute * 1000).rising())
                .isEmpty();
    }
}
