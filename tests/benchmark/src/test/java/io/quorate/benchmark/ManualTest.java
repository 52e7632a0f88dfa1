package io.quorate.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.benchmark.workload.Outcome;
import io.quorate.benchmark.workload.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManualTest {
    private static final String README = """
            <!-- figures: Headline -->
            | 三台服务器 | Quorate | ZooKeeper |
            | --- | ---: | ---: |
            | 锁 | 1 | 1 |
            | 写 | 1 | 1 |
            | 读 | 1 | 1 |
            | 断连 | 1 | 1 |
            | 内存 | 1 | 1 |

            Text that costs $1.
            """;

    private static Sample writes(String server, double operations) {
        return new Sample(server, Overview.WRITES, 1, new Outcome(Map.of(Quantity.OPERATIONS, operations), Map.of()));
    }

    private static Manual checkout(Path root, String page) throws IOException {
        var conditions = new RunConditions("any", 2, "a CPU", 0, "any", "ext4", List.of(), "", Map.of());
        var summary =
                new Summary(List.of("Quorate", "Apache"), List.of(writes("Quorate", 3000), writes("Apache", 1000)));
        ResultFile.write(
                root.resolve(Manual.RESULTS), new RunResult(Instant.EPOCH.toString(), conditions, summary, List.of()));
        Files.createDirectories(root.resolve("docs/pictures"));
        Files.writeString(root.resolve("README.md"), README);
        Files.writeString(root.resolve("README.zh-CN.md"), README);
        Files.writeString(root.resolve("docs/limits.md"), "");
        Files.writeString(root.resolve("docs/performance.md"), page);
        return new Manual(root);
    }

    @Test
    void theReadmesAndThePageGetTheSameFiguresAndKeepTheirText(@TempDir Path root) throws IOException {
        checkout(root, "Before.\n\n<!-- figures: Throughput -->\n| old |\n\nAfter.\n")
                .write();

        assertThat(root.resolve("docs/performance.md"))
                .content()
                .startsWith("Before.\n\n<!-- figures: Throughput -->\n| operations per second |")
                .endsWith("| three servers: write | 3,000 | 1,000 | 3.00 (3.00 to 3.00) |\n\nAfter.\n");
        assertThat(Files.readString(root.resolve("README.zh-CN.md")))
                .contains("| 三台服务器 |", "| 写 | 3,000 | 1,000 |")
                .endsWith("|\n\nText that costs $1.\n");
    }

    @Test
    void theManualHasThePublishedFigures() throws IOException {
        for (Map.Entry<Path, String> file : new Manual(Path.of("../..")).files().entrySet()) {
            assertThat(Files.readString(file.getKey()))
                    .as("%s; update it with ./quorate bench --publish", file.getKey())
                    .isEqualTo(file.getValue());
        }
    }

    @Test
    void thePublishedFiguresOfARowDivideToItsRatio() throws IOException {
        // The floor may have a column before the ratio.
        List<MatchResult> rows = Pattern.compile(
                        "\\| ([0-9,.]+) \\| ([0-9,.]+) (?:\\| [0-9,.]+ )?\\| ([0-9.]+) \\([0-9.]+ to .*")
                .matcher(Files.readString(Path.of("../../docs/performance.md")))
                .results()
                .toList();

        assertThat(rows)
                .isNotEmpty()
                .allSatisfy(row -> assertThat(number(row, 1) / number(row, 2))
                        .as("%s; measure this row again, with more rounds", row.group())
                        // A run accepts 5 %, and the figures are rounded.
                        .isCloseTo(number(row, 3), withinPercentage(6)));
    }

    private static double number(MatchResult row, int column) {
        return Double.parseDouble(row.group(column).replace(",", ""));
    }

    @Test
    void aTableWithoutFiguresChangesNoDocument(@TempDir Path root) throws IOException {
        Manual manual = checkout(root, "<!-- figures: Lock -->\n| old |\n");

        assertThatThrownBy(manual::write).hasMessageContaining("no figures for 'Lock' in docs/performance.md");
        assertThat(Files.readString(root.resolve("README.md"))).isEqualTo(README);
    }
}
