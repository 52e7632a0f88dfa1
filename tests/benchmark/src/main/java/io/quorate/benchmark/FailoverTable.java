package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.Fault;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.LeaderFault;
import io.quorate.benchmark.workload.Quantity;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// The section of `performance.md` on changes of leader, with one row for each fault and server.
final class FailoverTable {
    private record Line(Summary summary, String workload, String server) {
        String medianAndWorst(Quantity quantity) {
            Spread spread = summary.row(workload, quantity).value(server);
            return String.format(Locale.ROOT, "%,.0f (%,.0f)", spread.median(), spread.max());
        }
    }

    private FailoverTable() {}

    /// Empty if none of its workloads was measured.
    ///
    /// @param origin returns the footnote, given the names of the workloads
    static String of(Summary summary, Function<List<String>, String> origin) {
        var table = new Table<Line>("the leader");
        table.column("server", line -> Summary.displayName(line.server));
        table.number("clients cut off", line -> line.medianAndWorst(Quantity.CUT_OFF));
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
        List<String> measured = table.rows().stream().map(Line::workload).toList();
        if (measured.isEmpty()) {
            return "";
        }
        String etcd = summary.candidates().contains(ServerUnderTest.Etcd.NAME)
                ? " A write to etcd times out after " + LeaderFault.ETCD_WRITE_TIMEOUT.toMillis() + " ms."
                : "";
        return """

                ## A change of leader

                Three servers with default settings. %d clients at the two followers have %d writes in flight each, and repeat a write
                until it succeeds. Figures are medians of the rounds, with the worst round in brackets.%s
                All servers and the clients share the processors, and each round begins seconds after a server has restarted.
                See [the method](benchmark.md#a-change-of-leader).

                %s%s""".formatted(
                        LeaderFault.CLIENTS, LeaderFault.IN_FLIGHT, etcd, table.markdown(), origin.apply(measured));
    }
}
