package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The main figures, as the tables of `performance.md`. Rows that were not measured are omitted.
final class Overview {
    /// @param workload as `--only` names it
    record Line(String text, String workload, List<Quantity> quantities) {}

    private static final List<Quantity> BUSY = List.of(Quantity.OPERATIONS, Quantity.SERVER_CPU);
    private static final List<Quantity> LATENCY = List.of(Quantity.P50, Quantity.P999);
    private static final List<Quantity> MEMORY = List.of(Quantity.RESIDENT, Quantity.PROPORTIONAL);

    /// The chart shows these rows, too.
    static final List<Line> SMALL_VALUES = List.of(
            new Line("read", "get-50x20", BUSY),
            new Line("write", "set-50x20", BUSY),
            new Line("create", "create-50x20", BUSY),
            new Line("three servers: read", "ensemble-get-30x20-spread", BUSY),
            new Line("three servers: write", "ensemble-set-30x20", BUSY),
            new Line("three servers: create", "ensemble-create-30x20", BUSY),
            new Line("three servers: 90 % reads", "ensemble-mixed-90-10-30x20-spread", BUSY));

    private static final List<Line> RESIDENT = List.of(
            new Line("just started", "memory-empty", MEMORY),
            new Line("busy: 5,000 writes/s", "memory-busy", MEMORY),
            new Line("right after 500,000 writes", "memory-burst", MEMORY),
            new Line("a minute later", "memory-quiet", MEMORY),
            new Line("10,000 sessions", "memory-sessions", MEMORY),
            new Line("500,000 watches", "memory-watches", MEMORY),
            new Line("1,000,000 znodes", "memory-filled-1000000", MEMORY),
            new Line("10,000,000 znodes", "memory-filled-10000000", MEMORY),
            new Line("three servers: just started", "ensemble-memory-empty", MEMORY),
            new Line("three servers: 5,000 writes/s", "ensemble-memory-busy", MEMORY),
            new Line("three servers: right after 500,000 writes", "ensemble-memory-burst", MEMORY),
            new Line("three servers: a minute later", "ensemble-memory-quiet", MEMORY),
            new Line("three servers: 10,000 sessions", "ensemble-memory-sessions", MEMORY),
            new Line("three servers: 500,000 watches", "ensemble-memory-watches", MEMORY),
            new Line("three servers: 1,000,000 znodes", "ensemble-memory-filled-1000000", MEMORY));

    private static final List<Line> LARGER_VALUES = List.of(
            new Line("write 1 KB", "set-1k-50x20", BUSY),
            new Line("write 10 KB", "set-10k-50x20", BUSY),
            new Line("write 100 KB", "set-100k-10x20", BUSY),
            new Line("three servers: write 1 KB", "ensemble-set-1k-30x20", BUSY),
            new Line("three servers: write 10 KB", "ensemble-set-10k-30x20", BUSY),
            new Line("three servers: write 100 KB", "ensemble-set-100k-10x20", BUSY));

    private static final List<Line> LATENCY_LINES = List.of(
            new Line("one client reads", "get-1", LATENCY),
            new Line("one client writes", "set-1", LATENCY),
            new Line("three servers: one client writes", "ensemble-set-1", LATENCY),
            new Line("three servers: writes at half load", "ensemble-set-30x20-paced", LATENCY));

    private static final List<Line> OPERATION = List.of(
            new Line(
                    "failover: kill -9 of the leader to a new client's first write, ms",
                    "failover",
                    List.of(Quantity.TIME)),
            new Line("restart with a million znodes, ms", "restart", List.of(Quantity.TIME)),
            new Line("restart with ten million znodes, ms", "restart-10000000", List.of(Quantity.TIME)),
            new Line("heap per znode, bytes", "heap-znode", List.of(Quantity.HEAP)),
            new Line("heap per watch, bytes", "heap-watch", List.of(Quantity.HEAP)),
            new Line("heap per session, bytes", "heap-session", List.of(Quantity.HEAP)));

    private static final List<Line> RETURNING = List.of(new Line(
            "three servers, two million znodes, 5,000 writes/s",
            "rolling-restart",
            List.of(Quantity.RETURNING, Quantity.MISSED)));

    private static final List<Line> LARGE_TREES = List.of(
            new Line("read 10,000 znodes", "get-50x20-of-10000", BUSY),
            new Line("read 10,000 of ten million", "get-hot-50x20-of-10000000", BUSY),
            new Line("read all of ten million", "get-50x20-of-10000000", BUSY),
            new Line("write 10,000 znodes", "set-50x20-of-10000", BUSY),
            new Line("write 10,000 of ten million", "set-hot-50x20-of-10000000", BUSY),
            new Line("write all of ten million", "set-50x20-of-10000000", BUSY));

    private static final List<Line> SNAPSHOTS = List.of(
            new Line("a million znodes, 20,000 writes/s", "snapshots", List.of(Quantity.P999, Quantity.P999_RATIO)));

    private static final List<Line> FAR_APART = Stream.of(1, 20, 80)
            .flatMap(millis -> Stream.of(
                    far(millis, "a write at the leader, ms", "set-1", Quantity.P50),
                    far(millis, "a write at a follower, ms", "set-1-follower", Quantity.P50),
                    far(millis, "a write at an observer, ms", "set-1-observer", Quantity.P50),
                    far(millis, "600 writes in flight, ops/s", "set-30x20", Quantity.OPERATIONS),
                    far(millis, "the same at an observer, ops/s", "set-30x20-observer", Quantity.OPERATIONS),
                    far(
                            millis,
                            "600 writes of 10 KB at 100 Mbit/s, ops/s",
                            "100mbit-set-10k-30x20",
                            Quantity.OPERATIONS),
                    far(millis, "failover of five voters, ms", "failover", Quantity.TIME),
                    far(millis, "longest write while a follower restarts, ms", "rejoin", Quantity.MAX)))
            .toList();

    private static Line far(int millis, String text, String workload, Quantity quantity) {
        return new Line(millis + " ms: " + text, "far-" + millis + "-" + workload, List.of(quantity));
    }

    private final Summary summary;
    private final Function<List<String>, String> origin;
    private final List<String> candidates;

    /// @param origin returns the footnote of a table, given the names of its workloads
    Overview(Summary summary, Function<List<String>, String> origin) {
        this.summary = summary;
        this.origin = origin;
        candidates = summary.candidates().stream()
                .filter(candidate ->
                        !candidate.equals(ServerUnderTest.Floor.NAME) && !candidate.equals(ServerUnderTest.Etcd.NAME))
                .toList();
    }

    /// The servers other than the floor and etcd, which is only in the {@link FailoverTable}.
    List<String> candidates() {
        return candidates;
    }

    /// A one-sentence summary. Empty unless exactly two servers were measured for both reads and writes.
    String headline() {
        if (candidates.size() != 2) {
            return "";
        }
        String other = candidates.getLast();
        List<String> ratios = SMALL_VALUES.stream()
                .limit(2)
                .flatMap(line ->
                        find(line, Quantity.OPERATIONS).map(row -> row.cells().get(other)).stream())
                .map(cell -> Summary.number(cell.ratio().median()))
                .toList();
        return ratios.size() < 2
                ? ""
                : String.format(
                        "%s answers %s times as many reads per second as %s, and %s times as many writes.%n%n",
                        Summary.displayName(candidates.getFirst()),
                        ratios.getFirst(),
                        Summary.displayName(other),
                        ratios.getLast());
    }

    String tables() {
        return table("Memory", """
                        Resident memory (RSS) of each server, with the heap that its start script sets, after the same work since its
                        start. PSS divides shared pages, such as the code of the JVM, among the processes that use them.

                        """, List.of(", RSS MB", ", PSS MB"), RESIDENT)
                + table(
                        "Throughput and CPU time",
                        """
                        50 clients (three servers: 30; 100 KB: 10) with 20 requests in flight each. Values have 100 bytes unless a row
                        says otherwise. CPU time is that of all servers together, per operation.

                        """,
                        List.of(", ops/s", ", CPU µs"),
                        Stream.concat(SMALL_VALUES.stream(), LARGER_VALUES.stream())
                                .toList())
                + table("Latency", """
                        One request at a time; in the last row, 30 clients write at half of the slower server's throughput.

                        """, List.of(", median ms", ", p99.9 ms"), LATENCY_LINES)
                + FailoverTable.of(summary, origin)
                + RecipeTable.of(summary, candidates, origin)
                + table("Failover, restart and memory", "", List.of(""), OPERATION)
                + table(
                        "Rolling restart",
                        """
                        Each server in turn is killed and started again while clients write through the others.

                        """,
                        List.of(", MB sent to a returning server", ", MB sent to another meanwhile"),
                        RETURNING)
                + table("Large trees", """
                        One server; 50 clients with 20 requests in flight each choose znodes at random.

                        """, List.of(", ops/s", ", CPU µs"), LARGE_TREES)
                + table("Snapshots", """
                        Latency of writes while a server takes snapshots, compared with the same server when it takes none.

                        """, List.of(", p99.9 ms", ", times that without"), SNAPSHOTS)
                + table("Servers far apart", """
                        Three voters and two observers, with this round-trip time between any two. Latencies are medians.

                        """, List.of(""), FAR_APART);
    }

    /// @param units the unit of each quantity of a line
    private String table(String title, String about, List<String> units, List<Line> lines) {
        List<Line> measured = lines.stream()
                .filter(line -> line.quantities().stream()
                        .anyMatch(quantity -> find(line, quantity).isPresent()))
                .toList();
        if (measured.isEmpty()) {
            return "";
        }
        List<Quantity> quantities = lines.getFirst().quantities();
        var table = new StringBuilder("\n## " + title + "\n\n" + about + "|  |");
        var rule = new StringBuilder("| --- |");
        for (int i = 0; i < units.size(); i++) {
            String unit = units.get(i);
            candidates.forEach(candidate -> cell(table, Summary.displayName(candidate) + unit));
            rule.append(" ---: |".repeat(candidates.size()));
            for (String other : compared(quantities.get(i))) {
                cell(table, "ratio to " + Summary.displayName(other));
                rule.append(" --- |");
            }
        }
        table.append('\n').append(rule).append('\n');
        for (Line line : measured) {
            cell(table.append('|'), line.text());
            for (int i = 0; i < units.size(); i++) {
                Optional<Summary.Row> found = find(line, line.quantities().get(i));
                for (String candidate : candidates) {
                    cell(table, found.map(row -> row.medianText(candidate)).orElse(""));
                }
                for (String other : compared(quantities.get(i))) {
                    cell(table, found.map(row -> row.ratioText(other)).orElse(""));
                }
            }
            table.append('\n');
        }
        return table + origin.apply(measured.stream().map(Line::workload).toList());
    }

    /// The servers that get a ratio column. Only the main quantities have one, so that a table fits on a screen.
    private List<String> compared(Quantity quantity) {
        return quantity == Quantity.OPERATIONS || quantity == Quantity.RESIDENT || quantity == Quantity.TIME
                ? candidates.subList(1, candidates.size())
                : List.of();
    }

    private static void cell(StringBuilder table, String text) {
        table.append(' ').append(text).append(" |");
    }

    Optional<Summary.Row> find(Line line, Quantity quantity) {
        return summary.rows().stream()
                .filter(row ->
                        row.quantity() == quantity && row.workload().name().equals(line.workload()))
                .findFirst();
    }
}
