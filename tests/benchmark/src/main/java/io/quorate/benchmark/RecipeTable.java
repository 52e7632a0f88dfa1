package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The section of `performance.md` on the lock and the registry, with one row for each figure.
final class RecipeTable {
    private record Line(String text, String workload, Quantity quantity) {}

    private static final String LOCK = "recipe-lock";
    private static final String REGISTRY = "recipe-registry";

    private static final List<Line> LINES = List.of(
            new Line("lock: handovers per second", LOCK, Quantity.OPERATIONS),
            new Line("lock: CPU time of the servers per handover, µs", LOCK, Quantity.SERVER_CPU),
            new Line("lock: CPU time of the clients per handover, µs", LOCK, Quantity.CLIENT_CPU),
            new Line("lock: sent to the clients per handover, bytes", LOCK, Quantity.SENT_EACH),
            new Line("lock, Curator on both: handovers per second", LOCK + "-curator", Quantity.OPERATIONS),
            new Line("lock, our recipes on both: handovers per second", LOCK + "-quorate", Quantity.OPERATIONS),
            new Line("registry: until all views are right, ms", REGISTRY, Quantity.TIME),
            new Line("registry: CPU time of the servers, ms", REGISTRY, Quantity.CPU),
            new Line("registry: CPU time of the clients, ms", REGISTRY, Quantity.CLIENTS_CPU),
            new Line("registry: sent to the clients, MB", REGISTRY, Quantity.SENT),
            new Line("registry: the events and the new instances' data alone, MB", REGISTRY, Quantity.NEEDED),
            new Line("registry, Curator on both: ms", REGISTRY + "-curator", Quantity.TIME),
            new Line("registry, our recipes on both: ms", REGISTRY + "-quorate", Quantity.TIME),
            new Line("registry, Curator without a cache: ms", REGISTRY + "-requery", Quantity.TIME),
            new Line("registry, Curator without a cache: sent, MB", REGISTRY + "-requery", Quantity.SENT));

    private RecipeTable() {}

    /// Empty if none of its workloads was measured.
    ///
    /// @param candidates the servers that get a column; the first is compared with the others
    /// @param origin returns the footnote, given the names of the workloads
    static String of(Summary summary, List<String> candidates, Function<List<String>, String> origin) {
        List<String> others = candidates.stream().skip(1).toList();
        var lines = new StringBuilder();
        var measured = new ArrayList<String>();
        for (Line line : LINES) {
            for (Summary.Row row : summary.rows()) {
                if (row.workload().name().equals(line.workload()) && row.quantity() == line.quantity()) {
                    var cells = new ArrayList<>(List.of(line.text()));
                    candidates.forEach(candidate -> cells.add(row.medianText(candidate)));
                    others.forEach(other -> cells.add(row.ratioText(other)));
                    cells.add(row.goalText());
                    lines.append(row(cells));
                    measured.add(line.workload());
                }
            }
        }
        if (measured.isEmpty()) {
            return "";
        }
        var heads = new ArrayList<>(List.of(""));
        candidates.forEach(candidate -> heads.add(Summary.displayName(candidate)));
        others.forEach(other -> heads.add("ratio to " + Summary.displayName(other)));
        heads.add("goal");
        String rule = "| --- |" + " ---: |".repeat(candidates.size()) + " --- |".repeat(others.size() + 1);
        return """

                ## Lock and registry

                Our recipes on Quorate, and Curator on ZooKeeper, unless a row says otherwise; three servers. 100 contenders pass one lock
                on. In a registry of 2,000 instances with 200 consumers, a tenth of the instances restart at once.
                See [the method](benchmark.md#lock-and-registry).

                %s%s
                %s%s""".formatted(row(heads), rule, lines, origin.apply(measured));
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
