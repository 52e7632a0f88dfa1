package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import io.quorate.benchmark.workload.Scale;
import java.util.List;
import java.util.function.Function;

/// The section of `performance.md` on large ensembles, with one row for each size and server.
final class ScaleTable {
    private static final List<Quantity> COLUMNS = List.of(
            Quantity.LIVE_HEAP,
            Quantity.RESIDENT,
            Quantity.FILL,
            Quantity.OPERATIONS,
            Quantity.MAX,
            Quantity.ELECTIONS,
            Quantity.LONGEST_WRITE,
            Quantity.RESTART,
            Quantity.JOIN,
            Quantity.LOST_SESSIONS);

    private record Line(String workload, String server) {}

    private ScaleTable() {}

    /// As {@link FailoverTable#of}.
    static String of(Summary summary, Function<List<String>, String> origin) {
        var table = new Table<Line>("size");
        table.column("server", line -> Summary.displayName(line.server));
        for (Quantity quantity : COLUMNS) {
            table.number(
                    quantity.toString(),
                    line -> summary.row(line.workload, quantity).medianText(line.server));
        }
        for (Step step : Steps.ALL) {
            if (step.workload() instanceof Scale scale) {
                for (String server :
                        summary.row(step.name(), Quantity.FILL).rounds().keySet()) {
                    table.add(server.equals(summary.first()) ? scale.description() : "", new Line(step.name(), server));
                }
            }
        }
        List<String> measured = table.rows().stream().map(Line::workload).toList();
        return measured.isEmpty() ? "" : """

                ## Large ensembles

                Each size is measured once. See [the method](benchmark.md#large-ensembles).

                %s%s""".formatted(table.markdown(), origin.apply(measured));
    }
}
