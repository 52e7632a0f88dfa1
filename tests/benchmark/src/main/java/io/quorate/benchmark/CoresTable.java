package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// The table on larger machines: the measured CPU time of each kind of thread, and the limits
/// that are calculated from it.
final class CoresTable {
    private record Line(String text, String workload) {}

    private static final List<Line> LINES = List.of(
            new Line("one server: read", "cores-get-30x10"),
            new Line("one server: write", "cores-set-30x10"),
            new Line("leader of three servers: write", "cores-ensemble-set-30x10-spread"));

    /// A calculation has no more significant digits than this.
    private static final MathContext PRECISION = new MathContext(2);

    /// Microseconds per operation.
    private record Times(Spread replica, double clientLoops, double others) {
        double total() {
            return replica.median() + clientLoops + others;
        }

        /// Operations per second with up to 16 cores, of which a server uses half for its clients' event loops.
        double limit(int cores) {
            return 1e6 / Math.max(replica.median(), Math.max(clientLoops / (cores / 2.0), total() / cores));
        }
    }

    private CoresTable() {}

    static String of(Summary summary) {
        var table = new Table<Times>("workload");
        table.number("replica thread's CPU time per operation, µs", times -> Summary.number(times.replica.median()));
        table.number(
                "replica thread's share of the server's CPU time",
                times -> Math.round(100 * times.replica.median() / times.total()) + " %");
        table.number("calculated limit with 8 cores, operations per second", times -> rounded(times.limit(8)));
        table.number("calculated limit with 16 cores", times -> rounded(times.limit(16)));
        for (Line line : LINES) {
            Function<Quantity, Spread> micros =
                    quantity -> summary.row(line.workload, quantity).value(summary.first());
            var times = new Times(
                    micros.apply(Quantity.REPLICA_CPU),
                    micros.apply(Quantity.CLIENT_LOOPS_CPU).median(),
                    micros.apply(Quantity.OTHER_THREADS_CPU).median());
            if (Double.isFinite(times.total())) {
                table.add(line.text, times);
            }
        }
        return table.markdown();
    }

    private static String rounded(double limit) {
        return String.format(Locale.ROOT, "%,.0f", BigDecimal.valueOf(limit).round(PRECISION));
    }
}
