package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// The section of `performance.md` on larger machines: the measured CPU time of each kind of thread, and the limits
/// that are calculated from it.
final class CoresTable {
    private record Line(String text, String workload) {}

    private static final List<Line> LINES = List.of(
            new Line("one server: read", "cores-get-30x10"),
            new Line("one server: write", "cores-set-30x10"),
            new Line("three servers: write", "cores-ensemble-set-30x10-spread"));

    /// A calculation has no more significant digits than this.
    private static final MathContext PRECISION = new MathContext(2);

    /// Microseconds per operation.
    private record Times(String workload, Spread replica, double clientLoops, double others) {
        double total() {
            return replica.median() + clientLoops + others;
        }

        /// Operations per second with up to 16 cores, of which a server uses half for its clients' event loops.
        double limit(int cores) {
            return 1e6 / Math.max(replica.median(), Math.max(clientLoops / (cores / 2.0), total() / cores));
        }
    }

    private CoresTable() {}

    /// Empty if none of its workloads was measured.
    ///
    /// @param origin returns the footnote, given the names of the workloads
    static String of(Summary summary, Function<List<String>, String> origin) {
        var table = new Table<Times>("");
        table.column("replica thread", times -> Summary.spread(times.replica));
        table.number("clients' event loops", times -> Summary.number(times.clientLoops));
        table.number("other threads", times -> Summary.number(times.others));
        table.number(
                "share of the replica thread",
                times -> Math.round(100 * times.replica.median() / times.total()) + " %");
        table.number("calculated limit with 8 cores, ops/s", times -> rounded(times.limit(8)));
        table.number("with 16 cores", times -> rounded(times.limit(16)));
        for (Line line : LINES) {
            Function<Quantity, Spread> micros =
                    quantity -> summary.row(line.workload, quantity).value(summary.first());
            var times = new Times(
                    line.workload,
                    micros.apply(Quantity.REPLICA_CPU),
                    micros.apply(Quantity.CLIENT_LOOPS_CPU).median(),
                    micros.apply(Quantity.OTHER_THREADS_CPU).median());
            if (Double.isFinite(times.total())) {
                table.add(line.text, times);
            }
        }
        List<String> measured = table.rows().stream().map(Times::workload).toList();
        if (measured.isEmpty()) {
            return "";
        }
        return """

                ## More cores

                One thread runs the replica, and all requests pass through it. From six processors on, other threads serve all
                clients. Here the servers start the threads for 8 processors, and 30 clients have 10 requests in flight each. The
                times are measured, in µs of CPU time per operation; of three servers, they are the leader's.

                %s%s
                **The limits are a calculation, not a measurement**: the rate at which the replica thread, the event loops (one for
                two cores) or all cores of a server would be fully used, whichever comes first. They assume these cores and batch
                sizes, clients on other machines, and a disk and a network that keep up. Each further server adds its own limit for
                reads, but none for writes. See [the method](benchmark.md#more-cores).
                """.formatted(table.markdown(), origin.apply(measured));
    }

    private static String rounded(double limit) {
        return String.format(Locale.ROOT, "%,.0f", BigDecimal.valueOf(limit).round(PRECISION));
    }
}
