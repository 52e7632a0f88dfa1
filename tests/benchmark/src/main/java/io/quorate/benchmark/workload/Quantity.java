package io.quorate.benchmark.workload;

/// The measured quantities, in the order of the tables.
public enum Quantity {
    OPERATIONS("ops/s", "Throughput, operations per second", true),
    SERVER_CPU("CPU us/op", "CPU time of all servers per operation, µs", false),
    REPLICA_CPU("replica us/op", "CPU time of the leader's replica thread per operation, µs", false),
    CLIENT_LOOPS_CPU("loops us/op", "CPU time of the leader's event loops for clients per operation, µs", false),
    OTHER_THREADS_CPU(
            "others us/op", "CPU time of the leader's other threads per operation, without the JIT, µs", false),
    CLIENT_CPU("client CPU us/op", "CPU time of the client library per operation, µs", false),
    P50("p50 ms", "Median latency, ms", false),
    /// Latency divided by the round-trip time between servers.
    ROUND_TRIPS("round trips", "Latency of the fastest tenth, in round trips between servers", false),
    P99("p99 ms", "p99 latency, ms", false),
    P999("p99.9 ms", "p99.9 latency, ms", false),
    MAX("max ms", "Maximum latency, ms", false),
    ALLOCATED("allocated B/op", "Heap allocated per operation, bytes", false),
    WRITTEN("written B/op", "Written to disk per operation, bytes", false),
    SENT_EACH("sent B/op", "Sent to clients per operation, bytes", false),
    FLUSHES("flushes/op", "Flushes (fdatasync) per operation", false),
    /// Shows whether the load generator was the bottleneck. It has no goal.
    GENERATOR_CPU("(generator us)", "CPU time of the load generator per operation, µs", false),
    /// Relative to the same server without snapshots.
    P999_RATIO("p99.9 / without", "p99.9 latency during snapshots, divided by that without", false),
    MAX_RATIO("max / without", "Maximum latency during snapshots, divided by that without", false),
    /// The duration of an event, such as a failover or a restart.
    TIME("time ms", "Duration, ms", false),
    /// The CPU time of all servers during that event.
    CPU("CPU ms", "CPU time during that, ms", false),
    CLIENTS_CPU("client CPU ms", "CPU time of the client library during that, ms", false),
    SENT("MB to clients", "Sent to clients during that, MB", false),
    RECEIVED("MB from clients", "Received from clients during that, MB", false),
    /// A lower bound of {@link #SENT}.
    NEEDED("(MB needed)", "Watch events and new data for all consumers, without anything else, MB", false),
    /// From the first attempt to the success, with reconnects and retries.
    LONGEST_WRITE("longest write ms", "Longest write when the leader fails, ms", false),
    CUT_OFF("clients cut off", "Clients cut off when the leader fails", false),
    /// Each counts once, however many attempts it needed.
    FAILED_WRITES("writes failed", "Writes that fail when the leader fails", false),
    /// Sent to a restarted server until it is serving again.
    RETURNING("MB to returning", "Sent to a returning server, MB", false),
    /// Sent in the same time to a server that kept running.
    MISSED("MB missed", "Sent to another server meanwhile, MB", false),
    HEAP("live heap B each", "Live heap, bytes", false),
    RESIDENT("RSS MB each", "Resident memory (RSS) of a server, MB", false),
    /// Divides each shared page among the processes that map it.
    PROPORTIONAL("PSS MB each", "Proportional resident memory (PSS) of a server, MB", false),
    CORE("% of a core each", "CPU usage of a server, % of a core", false);

    private final String text;
    private final String heading;
    private final boolean moreIsBetter;

    Quantity(String text, String heading, boolean moreIsBetter) {
        this.text = text;
        this.heading = heading;
        this.moreIsBetter = moreIsBetter;
    }

    public boolean moreIsBetter() {
        return moreIsBetter;
    }

    /// Whether the quantity counts things, so that it needs no decimals.
    public boolean isCount() {
        return this == CUT_OFF || this == FAILED_WRITES;
    }

    /// The heading on a page. Result files use the short text.
    public String heading() {
        return heading;
    }

    @Override
    public String toString() {
        return text;
    }
}
