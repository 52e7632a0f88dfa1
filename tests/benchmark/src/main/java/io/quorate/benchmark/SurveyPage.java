package io.quorate.benchmark;

import io.quorate.benchmark.survey.Finding;
import io.quorate.benchmark.survey.Finding.Costs;
import io.quorate.benchmark.survey.Finding.Failed;
import io.quorate.benchmark.survey.Finding.Measured;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The findings of a survey as one table, with the worst ratio first.
record SurveyPage(RunConditions conditions, List<Finding> findings) {
    private static final String LEGEND = """
            Costs are microseconds per operation: the client's CPU time for client-, wall-clock time for command-, and
            otherwise the servers' CPU time. A ratio below 1 means that Quorate costs less. "x10" is ten times the size.
            Growth is the cost at x10 divided by the cost at the size. Growth and requests are Quorate / ZooKeeper.
            """;

    String text() {
        return conditions.text() + "\n" + table().fixedWidth() + "\n" + LEGEND + failures();
    }

    String markdown() {
        return "# Survey\n\n" + conditions.text().indent(4) + "\n" + LEGEND + "\n" + table().markdown() + failures();
    }

    static String progress(Finding finding) {
        return switch (finding) {
            case Measured row ->
                "%-40s %.2f  %.2f"
                        .formatted(row.name(), row.small().ratio(), row.large().ratio());
            case Failed row -> "FAILED: " + row.name() + ": " + row.reason();
        };
    }

    private String failures() {
        return findings.stream()
                .filter(Failed.class::isInstance)
                .map(failed -> "\n" + progress(failed) + "\n")
                .collect(Collectors.joining());
    }

    private Table<Measured> table() {
        var table = new Table<Measured>("feature");
        table.column("size", Measured::sizes);
        addCosts(table, "", Measured::small);
        addCosts(table, " x10", Measured::large);
        table.number("growth", row -> "%.1f / %.1f".formatted(row.growth(), row.growthOfZooKeeper()));
        table.number("requests", row -> requests(row.small()));
        table.number("requests x10", row -> requests(row.large()));
        table.column("flag", row -> row.growsTooFast() ? "SUPERLINEAR" : "");
        findings.stream()
                .filter(Measured.class::isInstance)
                .map(Measured.class::cast)
                .sorted(Comparator.comparingDouble(Measured::worstRatio).reversed())
                .forEach(row -> table.add(row.name(), row));
        return table;
    }

    private static void addCosts(Table<Measured> table, String suffix, Function<Measured, Costs> costs) {
        table.number("Quorate" + suffix, costs.andThen(at -> micros(at.quorate().nanos())));
        table.number(
                "ZooKeeper" + suffix, costs.andThen(at -> micros(at.zooKeeper().nanos())));
        table.number("ratio" + suffix, costs.andThen(at -> "%.2f".formatted(at.ratio())));
    }

    private static String micros(double nanos) {
        return (nanos < 100_000 ? "%.1f" : "%,.0f").formatted(nanos / 1000);
    }

    private static String requests(Costs costs) {
        return costs.quorate().requests() == 0
                ? ""
                : "%.1f / %.1f"
                        .formatted(costs.quorate().requests(), costs.zooKeeper().requests());
    }
}
