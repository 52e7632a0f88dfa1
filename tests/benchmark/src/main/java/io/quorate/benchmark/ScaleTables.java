package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Scale;

/// The tables on large ensembles, with one row for each size. A cell has the figures of all servers.
final class ScaleTables {
    private record Line(String workload, Scale scale) {}

    private final Summary summary;
    private final Table<Line> table;

    private ScaleTables(Summary summary) {
        this.summary = summary;
        table = new Table<>("size: "
                + String.join(
                        " / ",
                        summary.candidates().stream()
                                .filter(this::wasMeasured)
                                .map(Summary::displayName)
                                .toList()));
        for (Step step : Steps.ALL) {
            if (step.workload() instanceof Scale scale
                    && !summary.row(step.name(), Quantity.FILL).isEmpty()) {
                table.add(scale.description(), new Line(step.name(), scale));
            }
        }
    }

    static String speed(Summary summary) {
        return new ScaleTables(summary)
                .column("writes per second", Quantity.OPERATIONS)
                .column("longest write, ms", Quantity.MAX)
                .column("longest write when the leader is killed, ms", Quantity.LONGEST_WRITE)
                .column("restart, s", Quantity.RESTART)
                .column("join, s", Quantity.JOIN)
                .column("elections without a fault", Quantity.ELECTIONS)
                .table
                .markdown();
    }

    static String memory(Summary summary) {
        var tables = new ScaleTables(summary);
        tables.table.number("maximum heap, MB", line -> Summary.number(line.scale.heapMegabytes()));
        return tables.column("heap in use, MB", Quantity.LIVE_HEAP)
                .column("resident memory (RSS), MB", Quantity.RESIDENT)
                .table
                .markdown();
    }

    private boolean wasMeasured(String server) {
        return summary.workloads().stream()
                .anyMatch(workload ->
                        summary.row(workload, Quantity.FILL).rounds().containsKey(server));
    }

    private ScaleTables column(String head, Quantity quantity) {
        table.number(head, line -> {
            Summary.Row row = summary.row(line.workload, quantity);
            return String.join(
                    " / ",
                    summary.candidates().stream()
                            .filter(this::wasMeasured)
                            .map(server -> row.rounds().containsKey(server) ? row.medianText(server) : "failed")
                            .toList());
        });
        return this;
    }
}
