package io.quorate.benchmark;

import static io.quorate.benchmark.workload.Quantity.CPU;
import static io.quorate.benchmark.workload.Quantity.MAX;
import static io.quorate.benchmark.workload.Quantity.OPERATIONS;
import static io.quorate.benchmark.workload.Quantity.P50;
import static io.quorate.benchmark.workload.Quantity.P999;
import static io.quorate.benchmark.workload.Quantity.RESIDENT;
import static io.quorate.benchmark.workload.Quantity.SERVER_CPU;
import static io.quorate.benchmark.workload.Quantity.TIME;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.workload.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The headline and the sections of `performance.md`, which has the figures of the default run. Rows that were
/// not measured are omitted.
final class Overview {
    /// @param workload as `--only` names it
    record Line(String text, String workload, Quantity quantity) {}

    private static final String WRITES = "ensemble-set-30x10-spread";
    private static final String CREATES = "ensemble-create-30x10-spread";
    private static final String READS = "ensemble-get-30x10-spread";

    /// The rows that the chart shows, too.
    static final List<Line> PIPELINED = List.of(
            new Line("three servers: write", WRITES, OPERATIONS),
            new Line("three servers: create", CREATES, OPERATIONS),
            new Line("three servers: read", READS, OPERATIONS),
            new Line("three servers: 90 % reads", "ensemble-mixed-90-10-30x10-spread", OPERATIONS),
            new Line("one server: write", "set-30x10", OPERATIONS),
            new Line("one server: read", "get-30x10", OPERATIONS));

    private static final List<Line> THROUGHPUT = Stream.concat(
                    PIPELINED.stream(),
                    Stream.of(
                            new Line("three servers: write, the first ten seconds", "first-seconds", OPERATIONS),
                            new Line("three servers: one client writes", "ensemble-set-1", OPERATIONS),
                            new Line("one server: one client writes", "set-1", OPERATIONS),
                            new Line("three servers: write 10 KB", "ensemble-set-10k-10x10-spread", OPERATIONS),
                            new Line("one server: write 10 KB", "set-10k-10x10", OPERATIONS)))
            .toList();

    private static final List<Line> LATENCY = List.of(
            new Line("three servers: one client writes", "ensemble-set-1", P50),
            new Line("three servers: one client at half load", "ensemble-set-1-paced", P50),
            new Line("at a follower: one client writes", "ensemble-set-1-follower", P50),
            new Line("at a follower: one client at half load", "ensemble-set-1-follower-paced", P50),
            new Line("three servers: writes at half load", "ensemble-set-30x20-paced", P50),
            new Line("one server: one client writes", "set-1", P50),
            new Line("one server: one client reads", "get-1", P50));

    private static final List<Line> QUIET = List.of(
            new Line("5 writes per second", "quiet-5-writes", Quantity.QUIET_CPU),
            new Line("no writes", "quiet-no-writes", Quantity.QUIET_CPU));

    private static final List<Line> LOCKS = List.of(
            new Line("100 contenders, Curator on both", "recipe-lock-curator", OPERATIONS),
            new Line("100 contenders", "recipe-lock", OPERATIONS),
            new Line("1,000 contenders, Curator on both", "recipe-lock-1000-curator", OPERATIONS),
            new Line("1,000 contenders", "recipe-lock-1000", OPERATIONS));

    private static final List<Line> RECIPES = List.of(
            new Line("200 threads in 4 processes: handovers per second", "recipe-threads", OPERATIONS),
            new Line("the same, Curator behind a local lock", "recipe-threads-gated", OPERATIONS),
            new Line("one lock per key: locks per second", "recipe-keys", OPERATIONS),
            new Line("one lock per key: most znodes", "recipe-keys", Quantity.PEAK_ZNODES),
            new Line("Curator on Quorate, one lock per key: locks per second", "recipe-keys-curator", OPERATIONS),
            new Line("Curator on Quorate, one lock per key: most znodes", "recipe-keys-curator", Quantity.PEAK_ZNODES),
            new Line("registry: until all views are right, ms", "recipe-registry-small", TIME),
            new Line("the same, Curator on both", "recipe-registry-curator", TIME));

    private static final List<Line> MEMORY = List.of(
            new Line("just started", "memory-empty", RESIDENT),
            new Line("under load: right after 500,000 writes at full speed", "memory-burst", RESIDENT),
            new Line("three servers with 10,000 sessions", "ensemble-memory-sessions", RESIDENT),
            new Line("a million znodes", "memory-filled-1000000", RESIDENT));

    private static final List<Line> STARTS = List.of(
            new Line("start without data, without an AOT cache", "start", TIME),
            new Line("start without data, with an AOT cache", "start-cached", TIME),
            new Line("restart with a million znodes, after kill -9", "restart", TIME));

    private static final List<Line> LARGE_TREE = List.of(
            new Line("write", "set-30x10-of-1000000", OPERATIONS),
            new Line("read", "get-30x10-of-1000000", OPERATIONS));

    private static final List<Line> SNAPSHOTS = List.of(
            new Line("median", "snapshots-latency", P50),
            new Line("p99.9", "snapshots-latency", P999),
            new Line("maximum", "snapshots-latency", MAX));

    private static final List<Line> FAR_APART = List.of(
            new Line("a write at the leader", "far-80-set-1", P50),
            new Line("a write at a follower", "far-80-set-1-follower", P50));

    private final Summary summary;
    private final RunConditions conditions;
    private final Function<List<String>, String> origin;

    /// @param origin returns the footnote of a table, given the names of its workloads
    Overview(Summary summary, RunConditions conditions, Function<List<String>, String> origin) {
        this.summary = summary;
        this.conditions = conditions;
        this.origin = origin;
    }

    /// A paragraph on three servers. Empty if they were not measured beside another server than the floor.
    String headline() {
        var text = new StringBuilder();
        for (String other : summary.others()) {
            List<String> ratios = Stream.of(
                            ratio(WRITES, OPERATIONS, other),
                            ratio(CREATES, OPERATIONS, other),
                            ratio(READS, OPERATIONS, other),
                            ratio(WRITES, SERVER_CPU, other))
                    .flatMap(Optional::stream)
                    .toList();
            if (ratios.size() == 4 && !other.equals(ServerUnderTest.Floor.NAME)) {
                String version = conditions.versions().getOrDefault(other, "").split("[-,]", 2)[0];
                text.append("""
                        On three servers, %s handles %s times as many writes per second as %s,
                        %s times as many creates and %s times as many reads. A write takes %s of its CPU time.

                        """.formatted(
                                Summary.displayName(summary.first()),
                                ratios.get(0),
                                (Summary.displayName(other) + " " + version).strip(),
                                ratios.get(1),
                                ratios.get(2),
                                ratios.get(3)));
            }
        }
        return text.toString();
    }

    private Optional<String> ratio(String workload, Quantity quantity, String other) {
        double median =
                summary.row(workload, quantity).ratio(summary.first(), other).median();
        return Optional.of(median).filter(Double::isFinite).map(Summary::number);
    }

    String sections() {
        return section(
                        "Lock and registry",
                        """
                        Our recipes on Quorate, and Curator on ZooKeeper; three servers. Contenders pass one lock on. In a registry of
                        1,000 instances with 50 consumers, a tenth of the instances restart at once.
                        See [the method](benchmark.md#lock-and-registry).
                        """,
                        table("handovers per second", LOCKS),
                        table("CPU time of the servers per handover, µs", with(SERVER_CPU, LOCKS)),
                        table("", RECIPES))
                + section(
                        "Throughput and CPU time",
                        """
                        30 clients with 10 requests in flight each, and values of 100 bytes; with 10 KB, 10 clients. They are spread over the
                        servers. One client sends one request at a time, to the leader. CPU time is that of all servers together.

                        The floor is a [minimal server](benchmark.md#who-is-compared) that only flushes and replies: it shows what this machine
                        allows. It is no limit for mixed loads. etcd does [other work](benchmark.md#etcd) than ZooKeeper for the same request.
                        """,
                        table("operations per second", THROUGHPUT),
                        table("CPU time per operation, µs", with(SERVER_CPU, THROUGHPUT)))
                + section("Latency", """
                        One request at a time. At half load, one client or 30 write at a fixed rate: half of the slowest server's throughput.
                        """, table("median, ms", LATENCY), table("p99.9, ms", with(P999, LATENCY)))
                + section("A quiet ensemble", """
                        Three servers with 60 sessions. Each session has an ephemeral znode, and pings every ten seconds.
                        """, table("CPU time of all servers, ms per second", QUIET))
                + CoresTable.of(summary, origin)
                + FailoverTable.of(summary, origin)
                + ScaleTable.of(summary, origin)
                + NoisyClientTable.of(summary, origin)
                + section("Memory", """
                        Resident memory (RSS) of each server, with the heap that its start script sets, after the same work since its start.
                        """, table("MB", MEMORY))
                + section("Start and restart", """
                        One server, until it replies to its first request. In a start, all servers have the same kind of cache.
                        See [the method](benchmark.md#memory-and-start).
                        """, table("time, ms", STARTS), table("CPU time, ms", with(CPU, STARTS)))
                + section(
                        "Large trees",
                        """
                        One server with a million znodes; 30 clients with 10 requests in flight each choose znodes at random.
                        """,
                        table("operations per second", LARGE_TREE),
                        table("CPU time per operation, µs", with(SERVER_CPU, LARGE_TREE)))
                + section("Snapshots", """
                        One server with a million znodes takes snapshots, while clients write 20,000 times per second.
                        """, table("latency of a write, ms", SNAPSHOTS))
                + section("Servers far apart", """
                        Three voters and two observers, with a round-trip time of 80 ms between any two. One client writes.
                        """, table("median latency, ms", FAR_APART));
    }

    /// The same rows with another quantity.
    private static List<Line> with(Quantity quantity, List<Line> lines) {
        return lines.stream()
                .map(line -> new Line(line.text(), line.workload(), quantity))
                .toList();
    }

    /// Empty if all its tables are.
    private static String section(String title, String about, String... tables) {
        String all = String.join("", tables);
        return all.isEmpty() ? "" : "\n## " + title + "\n\n" + about + all;
    }

    private String table(String corner, List<Line> lines) {
        Table<Summary.Row> table = summary.comparison(corner, null);
        for (Line line : lines) {
            Summary.Row row = summary.row(line.workload(), line.quantity());
            if (!row.isEmpty()) {
                table.add(line.text(), row);
            }
        }
        List<String> measured = table.rows().stream().map(Summary.Row::workload).toList();
        return measured.isEmpty() ? "" : "\n" + table.markdown() + origin.apply(measured);
    }
}
