package io.quorate.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes `costs.md`, which shows the cost of settings in one table per workload. Each variant is compared with the
/// same server with default settings.
final class CostPage {
    /// Only the first quantities of a workload are shown: throughput and CPU time.
    private static final int QUANTITIES = 2;

    private static final String DEFAULT = "default";

    private CostPage() {}

    /// @return the page that was written
    static Path write(Path directory, RunConditions conditions, String tables) throws IOException {
        String text = """
                # What settings cost

                The first row of a table has the figures of a server with default settings. The other rows have factors: 1.40 of CPU
                time means 40 %% more with this setting. Factors divide the medians of the rounds, with the smallest and the largest in
                brackets. ZooKeeper serves TLS through Netty, which it does not use otherwise: its factors include that change.

                In a checkout, `./quorate bench --costs` measures this ([how](benchmark.md#what-settings-cost)).

                ```
                %s```
                %s""".formatted(conditions.text(), tables);
        return Files.writeString(Files.createDirectories(directory).resolve("costs.md"), text);
    }

    static String tables(Summary summary, List<String> variants) {
        var text = new StringBuilder();
        for (Step step : Steps.ALL) {
            List<Summary.Row> rows = summary.rows(step.name());
            if (!rows.isEmpty()) {
                text.append("\n## " + step.workload().description() + "\n\n" + table(summary, rows, variants));
            }
        }
        return text.toString();
    }

    private static String table(Summary summary, List<Summary.Row> rows, List<String> variants) {
        var table = new Table<String>("settings");
        for (String server : summary.candidates()) {
            if (variants.stream().noneMatch(variant -> server.endsWith(Variants.name("", variant)))) {
                for (Summary.Row row : rows.stream().limit(QUANTITIES).toList()) {
                    String head = Summary.displayName(server) + ", " + row.quantity();
                    table.column(head, variant -> cell(row, server, variant));
                }
            }
        }
        table.add(DEFAULT, DEFAULT);
        variants.forEach(variant -> table.add(Variants.displayName(variant), variant));
        return table.markdown();
    }

    private static String cell(Summary.Row row, String server, String variant) {
        return variant.equals(DEFAULT)
                ? row.medianText(server)
                : Summary.spread(row.ratio(Variants.name(server, variant), server));
    }
}
