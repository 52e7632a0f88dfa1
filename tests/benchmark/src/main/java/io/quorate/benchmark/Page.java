package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes results as Markdown: `performance.md` has the main figures and a chart, and `performance-all.md` has one
/// table per quantity.
final class Page {
    private static final String ALL = "performance-all.md";
    static final String PICTURE = "performance-throughput.svg";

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
        String picture = BarChart.svg(page.summary);
        if (!picture.isEmpty()) {
            Files.writeString(pictures.resolve(PICTURE), picture);
        }
        Files.writeString(directory.resolve(ALL), page.all());
        return Files.writeString(directory.resolve("performance.md"), page.mainPage(!picture.isEmpty()));
    }

    private String mainPage(boolean pictured) {
        var text = new StringBuilder("""
                # Performance

                The manual's page `docs/performance.md` explains these tables. `performance-all.md` has all figures.
                """).append(conditions());
        text.append(pictured ? "\n![Operations per second](pictures/" + PICTURE + ")\n" : "");
        new Overview(summary).tables().forEach((title, table) -> text.append("\n## " + title + "\n\n" + table));
        return text.toString();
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

    private String all() {
        var text = new StringBuilder("""
                # All figures of the benchmark

                Medians of the rounds; ratios with the smallest and the largest round in brackets. The main figures are in
                [performance.md](performance.md). The manual's page `docs/benchmark.md` has the method.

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
