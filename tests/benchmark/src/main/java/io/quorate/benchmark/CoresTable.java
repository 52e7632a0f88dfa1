package io.quorate.benchmark;

import io.quorate.benchmark.workload.Quantity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/// The section of `performance.md` on larger machines: the measured CPU time of each kind of thread, and the limits
/// that are calculated from it.
final class CoresTable {
    private record Line(String text, String workload) {}

    private static final List<Line> LINES = List.of(
            new Line("one server: read", "cores-get-30x10"),
            new Line("one server: write", "cores-set-30x10"),
            new Line("three servers: write", "cores-ensemble-set-30x10-spread"));

    private static final List<Quantity> COLUMNS =
            List.of(Quantity.REPLICA_CPU, Quantity.CLIENT_LOOPS_CPU, Quantity.OTHER_THREADS_CPU);

    /// A calculation has no more significant digits than this.
    private static final MathContext PRECISION = new MathContext(2);

    /// Microseconds per operation.
    private record Times(double replica, double clientLoops, double others) {
        double total() {
            return replica + clientLoops + others;
        }

        /// Operations per second with up to 16 cores, of which a server uses half for its clients' event loops.
        double limit(int cores) {
            return 1e6 / Math.max(replica, Math.max(clientLoops / (cores / 2.0), total() / cores));
        }
    }

    private CoresTable() {}

    /// Empty if none of its workloads was measured.
    ///
    /// @param origin returns the footnote, given the names of the workloads
    static String of(Summary summary, Function<List<String>, String> origin) {
        var lines = new StringBuilder();
        var measured = new ArrayList<String>();
        for (Line line : LINES) {
            List<Spread> spreads = COLUMNS.stream()
                    .flatMap(quantity -> summary.find(line.workload(), quantity).stream())
                    .flatMap(row -> Stream.ofNullable(
                            row.cells().get(summary.candidates().getFirst())))
                    .map(Summary.Cell::value)
                    .toList();
            if (spreads.size() == COLUMNS.size()) {
                measured.add(line.workload());
                lines.append(row(line.text(), spreads));
            }
        }
        if (measured.isEmpty()) {
            return "";
        }
        return """

                ## More cores

                One thread runs the replica, and all requests pass through it. From six processors on, other threads serve all
                clients. Here the servers start the threads for 8 processors, and 30 clients have 10 requests in flight each. The
                times are measured, in µs of CPU time per operation; of three servers, they are the leader's.

                | | replica thread | clients' event loops | other threads | share of the replica thread | calculated limit with 8 cores, ops/s | with 16 cores |
                | --- | --- | ---: | ---: | ---: | ---: | ---: |
                %s%s
                **The limits are a calculation, not a measurement**: the rate at which the replica thread, the event loops (one for
                two cores) or all cores of a server would be fully used, whichever comes first. They assume these cores and batch
                sizes, clients on other machines, and a disk and a network that keep up. Each further server adds its own limit for
                reads, but none for writes. See [the method](benchmark.md#more-cores).
                """.formatted(lines, origin.apply(measured));
    }

    private static String row(String text, List<Spread> spreads) {
        var times = new Times(
                spreads.get(0).median(), spreads.get(1).median(), spreads.get(2).median());
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %s | %.0f %% | %,.0f | %,.0f |\n",
                text,
                Summary.spread(spreads.getFirst()),
                Summary.number(times.clientLoops()),
                Summary.number(times.others()),
                100 * times.replica() / times.total(),
                BigDecimal.valueOf(times.limit(8)).round(PRECISION),
                BigDecimal.valueOf(times.limit(16)).round(PRECISION));
    }
}
