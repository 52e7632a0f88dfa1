package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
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
        this.summary = RunResult.merged(runs);
        this.earlier = earlier;
    }

    /// @param runs at least one
    /// @param earlier a run whose ratios the full tables show as well
    /// @return the path of `performance.md`; its chart is in the `pictures` directory beside it
    static Path write(Path directory, List<RunResult> runs, @Nullable RunResult earlier) throws IOException {
        var page = new Page(runs, earlier);
        Path pictures = Files.createDirectories(directory.resolve("pictures"));
        var overview = new Overview(page.summary, page::origin);
        String picture = BarChart.svg(overview);
        if (!picture.isEmpty()) {
            Files.writeString(pictures.resolve(PICTURE), picture);
        }
        Files.writeString(directory.resolve(ALL), page.all());
        return Files.writeString(directory.resolve("performance.md"), page.mainPage(overview, !picture.isEmpty()));
    }

    private String mainPage(Overview overview, boolean pictured) {
        return """
                # Performance

                %s%s did the same work in turns, on one machine that also ran the clients. Figures are medians of the
                rounds; ratios have the smallest and the largest round in brackets. In a checkout, `tests/benchmark/results.md` has all figures.
                %s%s
                ## Conditions, and how to repeat it

                %s
                In a checkout, `./quorate bench` measures everything in several hours, and writes this page and `performance-all.md`;
                `./quorate bench --only get,set` takes minutes. [What is measured, and how](benchmark.md).
                """.formatted(
                        overview.headline(),
                        overview.candidates().stream().map(Summary::displayName).collect(Collectors.joining(" and ")),
                        pictured ? "\n![Operations per second](pictures/" + PICTURE + ")\n" : "",
                        overview.tables(),
                        conditions());
    }

    private String conditions() {
        return runs.size() == 1 ? "```\n" + runs.getFirst().conditions().text() + "```\n" : """
                The page joins %d runs, each with its conditions in that file. Compare figures only within a run:
                runs may be from [different machines](benchmark.md#limits).
                """.formatted(runs.size());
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
                .map(index -> "run " + (index + 1) + versionsOf(runs.get(index)))
                .collect(Collectors.joining(", ", "\nFrom ", ".\n"));
    }

    private int lastRunOf(String workload) {
        return IntStream.range(0, runs.size())
                .filter(index -> workloads(runs.get(index)).contains(workload))
                .max()
                .orElseThrow();
    }

    private static String versionsOf(RunResult run) {
        var versions = new StringJoiner(", ", " (", ")").setEmptyValue("");
        for (String other : List.of(ServerUnderTest.Apache.NAME, ServerUnderTest.Etcd.NAME)) {
            String version = run.conditions().versions().getOrDefault(other, "");
            if (!version.isEmpty()) {
                versions.add(Summary.displayName(other) + " " + version.split("-", 2)[0]);
            }
        }
        return versions.toString();
    }

    private String all() {
        var text = new StringBuilder("""
                # All figures of the benchmark

                Medians of the rounds; ratios with the smallest and the largest round in brackets. The main figures are in
                [performance.md](../../docs/performance.md), the method in [benchmark.md](../../docs/benchmark.md).

                `set`, `get` and `create` work with 100 bytes of data unless the name has a size; `children` lists 1,000 names; `multi`
                is ten `setData`; `ephemeral` creates and deletes; `lock` is the lock recipe with five clients for each lock. The floor is
                a minimal server that only replies. A goal is a ratio or an absolute figure that the project aims at.
                """);
        for (int i = 0; i < runs.size(); i++) {
            RunResult run = runs.get(i);
            text.append("\n```\nrun ").append(i + 1).append(" of ").append(run.started());
            // Later runs add or replace workloads, so only they list theirs.
            text.append(i == 0 ? "" : ": " + String.join(", ", workloads(run))).append('\n');
            text.append(run.conditions().text()).append("```\n");
        }
        for (Quantity quantity : Quantity.values()) {
            List<Summary.Row> rows = summary.rows().stream()
                    .filter(row -> row.quantity() == quantity && (quantity.isCount() || hasNonZeroValue(row)))
                    .toList();
            if (!rows.isEmpty()) {
                text.append("\n## ").append(quantity.heading()).append("\n\n").append(table(rows));
            }
        }
        return text.toString();
    }

    private static List<String> workloads(RunResult run) {
        return run.summary().rows().stream()
                .map(row -> row.workload().name())
                .distinct()
                .toList();
    }

    /// Rows of zeros, such as the flushes of reads, are omitted.
    private static boolean hasNonZeroValue(Summary.Row row) {
        return row.cells().values().stream()
                .anyMatch(cell -> !Summary.number(cell.value().median()).equals(Summary.number(0)));
    }

    private String table(List<Summary.Row> rows) {
        // Only a few workloads run on etcd.
        List<String> candidates = summary.candidates().stream()
                .filter(candidate -> !candidate.equals(ServerUnderTest.Etcd.NAME)
                        || rows.stream().anyMatch(row -> row.cells().containsKey(candidate)))
                .toList();
        List<String> compared = candidates.stream()
                .skip(1)
                .filter(candidate -> !candidate.equals(ServerUnderTest.Floor.NAME))
                .toList();
        var table = new StringBuilder("| work |");
        candidates.forEach(candidate -> cell(table, Summary.displayName(candidate)));
        for (String other : compared) {
            cell(table, "to " + Summary.displayName(other));
            table.append(earlier == null ? "" : " earlier |");
        }
        table.append(" goal |\n| --- |").append(" ---: |".repeat(candidates.size()));
        table.append(" --- |".repeat(compared.size() * (earlier == null ? 1 : 2) + 1))
                .append('\n');
        for (Summary.Row row : rows) {
            table.append("| ").append(row.workload().description()).append(" |");
            for (String candidate : candidates) {
                cell(table, row.medianText(candidate));
            }
            for (String other : compared) {
                cell(table, row.ratioText(other));
                if (earlier != null) {
                    cell(table, earlier.ratio(row, other));
                }
            }
            cell(table, row.goalText());
            table.append('\n');
        }
        return table.toString();
    }

    private static void cell(StringBuilder table, String text) {
        table.append(' ').append(text).append(text.isEmpty() ? "|" : " |");
    }
}
