package io.quorate.benchmark;

import static io.quorate.benchmark.workload.Quantity.CPU;
import static io.quorate.benchmark.workload.Quantity.OPERATIONS;
import static io.quorate.benchmark.workload.Quantity.P50;
import static io.quorate.benchmark.workload.Quantity.P999;
import static io.quorate.benchmark.workload.Quantity.RESIDENT;
import static io.quorate.benchmark.workload.Quantity.SERVER_CPU;
import static io.quorate.benchmark.workload.Quantity.TIME;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Quantity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The tables of the manual's page `performance.md`. Rows that were not measured are omitted.
final class Overview {
    /// @param workload as `--only` names it
    record Line(String text, String workload, Quantity quantity) {}

    static final String WRITES = "ensemble-set-30x10-spread";
    static final String READS = "ensemble-get-30x10-spread";

    /// The rows that the chart shows, too.
    static final List<Line> PIPELINED = List.of(
            new Line("three servers: write", WRITES, OPERATIONS),
            new Line("three servers: create", "ensemble-create-30x10-spread", OPERATIONS),
            new Line("three servers: read", READS, OPERATIONS),
            new Line("three servers: 90 % reads", "ensemble-mixed-90-10-30x10-spread", OPERATIONS),
            new Line("one server: write", "set-30x10", OPERATIONS),
            new Line("one server: read", "get-30x10", OPERATIONS));

    private static final List<Line> THROUGHPUT = Stream.concat(
                    PIPELINED.stream(),
                    Stream.of(
                            new Line("three servers: write, in the first ten seconds", "first-seconds", OPERATIONS),
                            new Line("three servers: one client writes", "ensemble-set-1", OPERATIONS),
                            new Line("one server: one client writes", "set-1", OPERATIONS),
                            new Line("three servers: write 10 KB", "ensemble-set-10k-10x10-spread", OPERATIONS),
                            new Line("one server: write 10 KB", "set-10k-10x10", OPERATIONS),
                            new Line("one server with a million znodes: write", "set-30x10-of-1000000", OPERATIONS),
                            new Line("one server with a million znodes: read", "get-30x10-of-1000000", OPERATIONS)))
            .toList();

    private static final List<Line> LATENCY = List.of(
            new Line("three servers: one client writes at the leader", "ensemble-set-1", P50),
            new Line("three servers: one client writes at the leader, at half load", "ensemble-set-1-paced", P50),
            new Line("three servers: one client writes at a follower", "ensemble-set-1-follower", P50),
            new Line(
                    "three servers: one client writes at a follower, at half load",
                    "ensemble-set-1-follower-paced",
                    P50),
            new Line("three servers: 30 clients write, at half load", "ensemble-set-30x20-paced", P50),
            new Line("one server: one client writes", "set-1", P50),
            new Line("one server: one client reads", "get-1", P50));

    private static final List<Line> QUIET = List.of(
            new Line("5 writes per second", "quiet-5-writes", Quantity.QUIET_CPU),
            new Line("no writes", "quiet-no-writes", Quantity.QUIET_CPU));

    private static final List<Line> LOCKS = List.of(
            new Line("100 contenders, Curator on both", "recipe-lock-curator", OPERATIONS),
            new Line("100 contenders, Quorate's client", "recipe-lock", OPERATIONS),
            new Line("1,000 contenders, Curator on both", "recipe-lock-1000-curator", OPERATIONS),
            new Line("1,000 contenders, Quorate's client", "recipe-lock-1000", OPERATIONS),
            new Line("200 threads in 4 processes, Quorate's client", "recipe-threads", OPERATIONS));

    private static final List<Line> REGISTRY = List.of(
            new Line("Curator on both", "recipe-registry-curator", TIME),
            new Line("Quorate's client", "recipe-registry-small", TIME));

    private static final List<Line> MEMORY = List.of(
            new Line("just after the start", "memory-empty", RESIDENT),
            new Line("after 500,000 writes at full speed", "memory-burst", RESIDENT),
            new Line("in an ensemble of three servers with 10,000 sessions", "ensemble-memory-sessions", RESIDENT),
            new Line("with a million znodes", "memory-filled-1000000", RESIDENT));

    private static final List<Line> CAPACITY =
            List.of(new Line("of 13,000 znodes with 50 KB each", "scale-values", Quantity.STORED));

    private static final List<Line> STARTS = List.of(
            new Line("without data", "start", TIME),
            new Line("without data, with an AOT cache", "start-cached", TIME),
            new Line("with a million znodes, after `kill -9`", "restart", TIME));

    private static final List<Line> SNAPSHOTS = List.of(
            new Line("median", "snapshots-latency", P50), new Line("99.9th percentile", "snapshots-latency", P999));

    private static final List<Line> FAR_APART = List.of(
            new Line("the client is connected to the leader", "far-80-set-1", P50),
            new Line("the client is connected to a follower", "far-80-set-1-follower", P50));

    private final Summary summary;

    Overview(Summary summary) {
        this.summary = summary;
    }

    /// The Markdown of each table that has rows, by its title.
    Map<String, String> tables() {
        var tables = new LinkedHashMap<String, String>();
        tables.put("Lock", comparison("acquisitions per second", LOCKS, SERVER_CPU));
        tables.put("Registry", comparison("time until all clients have the new list, ms", REGISTRY, CPU));
        tables.put("Throughput", comparison("operations per second", THROUGHPUT, SERVER_CPU));
        tables.put("Latency", latency());
        tables.put("Snapshots", comparison("latency of a write during snapshots, ms", SNAPSHOTS, null));
        tables.put("Servers far apart", comparison("median latency of a write, ms", FAR_APART, null));
        tables.put("A quiet ensemble", comparison("CPU time of three servers, ms per second", QUIET, null));
        tables.put("More cores", CoresTable.of(summary));
        tables.put("A change of leader", FailoverTable.of(summary));
        tables.put("Large ensembles", ScaleTables.speed(summary));
        tables.put("Memory of large ensembles", ScaleTables.memory(summary));
        tables.put("Large values", comparison("znodes that a heap of 1000 MB takes", CAPACITY, null));
        tables.put("Memory", comparison("resident memory (RSS) per server, MB", MEMORY, null));
        tables.put("Start and restart", comparison("time until the first reply, ms", STARTS, CPU));
        tables.put("A noisy client", NoisyClientTable.of(summary));
        tables.values().removeIf(String::isEmpty);
        return tables;
    }

    /// The floor and etcd do other work, so they get no ratios here.
    ///
    /// @param cpu the quantity for a last column of CPU time
    private String comparison(String corner, List<Line> lines, @Nullable Quantity cpu) {
        var table = new Table<Summary.Row>(corner);
        String first = summary.first();
        List<String> servers = summary.floorLast().stream()
                .filter(server -> !server.equals(ServerUnderTest.Floor.NAME) || lines.equals(QUIET))
                .toList();
        servers.forEach(server -> table.number(Summary.displayName(server), row -> row.medianText(server)));
        for (String other : servers) {
            if (!List.of(first, ServerUnderTest.Etcd.NAME, ServerUnderTest.Floor.NAME)
                    .contains(other)) {
                String ratio = Summary.displayName(first) + " / " + Summary.displayName(other);
                table.number(ratio + " (range)", row -> Summary.spread(row.ratio(first, other)));
                if (cpu != null) {
                    table.number("CPU time, " + ratio, row -> {
                        double median = summary.row(row.workload(), cpu)
                                .ratio(first, other)
                                .median();
                        return Double.isFinite(median) ? Summary.number(median) : "";
                    });
                }
            }
        }
        return markdown(table, lines);
    }

    private String latency() {
        var table = new Table<Summary.Row>("latency in ms: median (p99.9)");
        for (String server : summary.floorLast()) {
            table.number(Summary.displayName(server), row -> {
                String tail = summary.row(row.workload(), P999).medianText(server);
                return tail.isEmpty() ? row.medianText(server) : row.medianText(server) + " (" + tail + ")";
            });
        }
        return markdown(table, LATENCY);
    }

    private String markdown(Table<Summary.Row> table, List<Line> lines) {
        for (Line line : lines) {
            Summary.Row row = summary.row(line.workload(), line.quantity());
            if (!row.isEmpty()) {
                table.add(line.text(), row);
            }
        }
        return table.markdown();
    }
}
