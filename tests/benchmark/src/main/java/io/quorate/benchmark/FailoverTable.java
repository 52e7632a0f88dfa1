package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.Fault;
import io.quorate.benchmark.workload.LeaderFault;
import io.quorate.benchmark.workload.Quantity;
import java.util.Locale;

/// The table on changes of leader, with one row for each fault and server.
final class FailoverTable {
    private record Line(Summary summary, String workload, String server) {
        String medianAndWorst(Quantity quantity) {
            Spread spread = summary.row(workload, quantity).value(server);
            return String.format(Locale.ROOT, "%,.0f (%,.0f)", spread.median(), spread.max());
        }
    }

    private FailoverTable() {}

    static String of(Summary summary) {
        var table = new Table<Line>("the leader");
        table.column("server", line -> Summary.displayName(line.server));
        table.number("clients disconnected", line -> line.medianAndWorst(Quantity.CUT_OFF));
        table.number("writes failed", line -> line.medianAndWorst(Quantity.FAILED_WRITES));
        table.number("longest write, ms", line -> line.medianAndWorst(Quantity.LONGEST_WRITE));
        for (Step step : Steps.ALL) {
            if (step.workload() instanceof LeaderFault(Fault fault)) {
                Summary.Row row = summary.row(step.name(), Quantity.LONGEST_WRITE);
                for (String server : row.rounds().keySet()) {
                    table.add(
                            server.equals(summary.first()) ? fault.event : "", new Line(summary, step.name(), server));
                }
            }
        }
        return table.markdown();
    }
}
