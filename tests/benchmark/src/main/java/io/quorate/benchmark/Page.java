package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes results as Markdown: `performance.md` has the main figures and a chart, and `performance-all.md` has one
/// table per quantity.
final class Page {
    private static final String ALL = "performance-all.md";
    private static final String PICTURE = "performance-throughput.svg";

    private final List<RunResult> runs;
    private final Summary summary;
    private final @Nullable RunResult earlier;

    private Page(List<RunResult> runs, @Nullable RunResult earlier) {
        this.runs = runs;
        this.summary = Summary.merged(runs);
        this.earlier = earlier;
    }

    /// @param runs at least one
    /// @param earlier a run whose ratios the full tables show as well
    /// @return the path of `performance.md`; its chart is in the `pictures` directory beside it
    static Path write(Path directory, List<RunResult> runs, @Nullable RunResult earlier) throws IOException {
        var page = new Page(runs, earlier);
        Path pictures = Files.createDirectories(directory.resolve("pictures"));
        var overview = new Overview(page.summary, runs.getLast().conditions(), page::origin);
        String picture = BarChart.svg(page.summary);
        if (!picture.isEmpty()) {
            Files.writeString(pictures.resolve(PICTURE), picture);
        }
        Files.writeString(directory.resolve(ALL), page.all());
        return Files.writeString(directory.resolve("performance.md"), page.mainPage(overview, !picture.isEmpty()));
    }

    private String mainPage(Overview overview, boolean pictured) {
        return """
                # Performance

                %sAll servers did the same work in turns, on one machine that also ran the clients. Figures are medians of the
                rounds. A ratio is the first server's figure divided by the other's, with the smallest and the largest round in brackets.
                %s%s
                ## Conditions, and how to repeat it
                %s
                In a checkout, `./quorate bench` writes this page and `performance-all.md` (`tests/benchmark/results.md`)
                in over an hour. Compare figures only within a run. [What is measured, and how](benchmark.md).
                """.formatted(
                        overview.headline(),
                        pictured ? "\n![Operations per second](pictures/" + PICTURE + ")\n" : "",
                        overview.sections(),
                        conditions());
    }

    private String conditions() {
        var text = new StringBuilder();
        for (int i = 0; i < runs.size(); i++) {
            RunResult run = runs.get(i);
            text.append("\n```\nrun ")
                    .append(runs.size() == 1 ? "" : (i + 1) + " ")
                    .append("of ")
                    .append(run.started());
            // Later runs add or replace workloads, so only they list theirs.
            text.append(i == 0 ? "" : ": " + String.join(", ", run.summary().workloads()))
                    .append('\n');
            text.append(run.text()).append("```\n");
        }
        return text.toString();
    }

    /// Names the runs that measured these workloads. Empty if there is only one run.
    private String origin(List<String> workloads) {
        if (runs.size() == 1) {
            return "";
        }
        return workloads.stream()
                .map(this::lastRunOf)
                .distinct()
                .sorted()
                .map(index -> "run " + (index + 1))
                .collect(Collectors.joining(", ", "\nFrom ", ".\n"));
    }

    private int lastRunOf(String workload) {
        return IntStream.range(0, runs.size())
                .filter(index -> runs.get(index).summary().workloads().contains(workload))
                .max()
                .orElseThrow();
    }

    private String all() {
        var text = new StringBuilder("""
                # All figures of the benchmark

                Medians of the rounds; ratios with the smallest and the largest round in brackets. The main figures are in
                [performance.md](../../docs/performance.md), the method in [benchmark.md](../../docs/benchmark.md).

                `set`, `get` and `create` work with 100 bytes of data unless the name has a size. The floor is a minimal server that only
                replies.
                """).append(conditions());
        for (Quantity quantity : Quantity.values()) {
            Table<Summary.Row> table = summary.comparison("work", earlier == null ? null : earlier.summary());
            for (Step step : Steps.ALL) {
                Summary.Row row = summary.row(step.name(), quantity);
                if (hasFigures(row)) {
                    table.add(step.workload().description(), row);
                }
            }
            if (!table.rows().isEmpty()) {
                text.append("\n## ").append(quantity.heading()).append("\n\n").append(table.markdown());
            }
        }
        return text.toString();
    }

    /// Rows of zeros, such as the flushes of reads, are omitted, unless they are counts.
    private static boolean hasFigures(Summary.Row row) {
        return !row.rounds().keySet().stream().map(row::medianText).allMatch(Summary.number(0)::equals);
    }
}
