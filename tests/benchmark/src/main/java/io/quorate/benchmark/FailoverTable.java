package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Goal;
import io.quorate.benchmark.workload.LeaderFault;
import io.quorate.benchmark.workload.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// The section of `performance.md` on changes of leader, with one row for each fault and server.
final class FailoverTable {
    private static final List<Quantity> COLUMNS =
            List.of(Quantity.CUT_OFF, Quantity.FAILED_WRITES, Quantity.LONGEST_WRITE);

    private FailoverTable() {}

    /// Empty if none of its workloads was measured.
    ///
    /// @param origin returns the footnote, given the names of the workloads
    static String of(Summary summary, Function<List<String>, String> origin) {
        var lines = new StringBuilder();
        var measured = new ArrayList<String>();
        for (LeaderFault workload : LeaderFault.all()) {
            List<Summary.Row> rows = COLUMNS.stream()
                    .flatMap(quantity -> summary.find(workload.name(), quantity).stream())
                    .toList();
            if (rows.size() == COLUMNS.size()) {
                measured.add(workload.name());
                lines.append(lines(workload, rows));
            }
        }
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

                | the leader | server | clients cut off | writes failed | longest write, ms | goal |
                | --- | --- | ---: | ---: | ---: | --- |
                %s%s""".formatted(LeaderFault.CLIENTS, LeaderFault.IN_FLIGHT, etcd, lines, origin.apply(measured));
    }

    /// The first line names the fault, and has the goals, which are those of the first server.
    private static String lines(LeaderFault workload, List<Summary.Row> rows) {
        var lines = new StringBuilder();
        for (String candidate : rows.getFirst().cells().keySet()) {
            boolean first = lines.isEmpty();
            var cells = new ArrayList<>(List.of(first ? workload.event() : "", Summary.displayName(candidate)));
            for (Summary.Row row : rows) {
                Summary.Cell cell = row.cells().get(candidate);
                cells.add(cell == null ? "" : medianAndWorst(cell.value()));
            }
            cells.add(first ? goals(rows) : "");
            lines.append("| ").append(String.join(" | ", cells)).append(" |\n");
        }
        return lines.toString();
    }

    private static String medianAndWorst(Spread spread) {
        return whole(spread.median()) + " (" + whole(spread.max()) + ")";
    }

    private static String goals(List<Summary.Row> rows) {
        var values = new ArrayList<String>();
        for (Summary.Row row : rows) {
            Goal goal = row.goal();
            values.add(goal == null ? "-" : whole(goal.value()));
        }
        boolean met = rows.stream().allMatch(row -> row.meetsGoal().orElse(true));
        return String.join(" / ", values) + (met ? " met" : " missed");
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}
