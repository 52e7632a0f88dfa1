package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes `costs.md`, which shows the cost of settings in one table per workload. Each variant is compared with the
/// same server with default settings in the same round.
final class CostPage {
    /// Only the first quantities of a workload are shown: throughput and CPU time.
    private static final int QUANTITIES = 2;

    private final List<Sample> samples;
    private final List<String> variants;

    /// The names of the servers with default settings.
    private final List<String> plain;

    CostPage(List<Sample> samples, List<String> candidates, List<String> variants) {
        this.samples = List.copyOf(samples);
        this.variants = List.copyOf(variants);
        plain = candidates.stream()
                .filter(candidate ->
                        variants.stream().noneMatch(variant -> candidate.endsWith(Variants.name("", variant))))
                .toList();
    }

    /// @return the page that was written
    static Path write(Path directory, RunConditions conditions, String tables) throws IOException {
        String text = """
                # What settings cost

                The first row of a table has the figures of a server with default settings. The other rows have factors: 1.40 of CPU
                time means 40 %% more with this setting. Factors are medians of the rounds, with the smallest and the largest in
                brackets. ZooKeeper serves TLS through Netty, which it does not use otherwise: its factors include that change.

                In a checkout, `./quorate bench --costs` measures this ([how](benchmark.md#what-settings-cost)).

                ```
                %s```
                %s""".formatted(conditions.text(), tables);
        return Files.writeString(Files.createDirectories(directory).resolve("costs.md"), text);
    }

    String tables() {
        var text = new StringBuilder();
        for (Workload workload :
                samples.stream().map(Sample::workload).distinct().toList()) {
            text.append("\n## ").append(workload.description()).append("\n\n").append(table(workload));
        }
        return text.toString();
    }

    private String table(Workload workload) {
        List<Sample> own = samples.stream()
                .filter(sample -> sample.workload().equals(workload))
                .toList();
        List<Quantity> quantities = Summary.of(plain, own).rows().stream()
                .map(Summary.Row::quantity)
                .limit(QUANTITIES)
                .toList();
        List<Column> columns = plain.stream()
                .flatMap(server -> quantities.stream().map(quantity -> new Column(server, quantity)))
                .toList();
        var table = new StringBuilder();
        table.append(
                row("settings", columns, column -> Summary.displayName(column.server()) + ", " + column.quantity()));
        table.append(row("---", columns, _ -> "---"));
        table.append(row(
                "default",
                columns,
                column -> cell(own, List.of(column.server()), column.quantity())
                        .map(cell -> Summary.number(cell.value().median()))
                        .orElse("")));
        for (String variant : variants) {
            table.append(row(
                    Variants.displayName(variant),
                    columns,
                    column -> cell(
                                    own,
                                    List.of(Variants.name(column.server(), variant), column.server()),
                                    column.quantity())
                            .map(cell -> Summary.spread(cell.ratio()))
                            .orElse("")));
        }
        return table.toString();
    }

    private record Column(String server, Quantity quantity) {}

    private static String row(String first, List<Column> columns, Function<Column, String> text) {
        return Stream.concat(Stream.of(first), columns.stream().map(text))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /// The cell of the last server, with the ratio of the first server to it. Empty if either was not measured.
    private static Optional<Summary.Cell> cell(List<Sample> samples, List<String> candidates, Quantity quantity) {
        return Summary.of(candidates, samples).rows().stream()
                .filter(row -> row.quantity() == quantity && row.cells().size() == candidates.size())
                .map(row -> row.cells().get(candidates.getLast()))
                .findFirst();
    }
}
