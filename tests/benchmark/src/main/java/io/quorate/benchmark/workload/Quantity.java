package io.quorate.benchmark.workload;

/// What can be measured, in the order of the tables.
public enum Quantity {
    OPERATIONS("ops/s", "Throughput, operations per second", true),
    SERVER_CPU("CPU us/op", "CPU time of all servers per operation, µs", false),
    P50("p50 ms", "Median latency, ms", false),
    /// Beside how long one takes between two servers.
    ROUND_TRIPS("round trips", "Latency of the fastest tenth, in round trips between servers", false),
    P99("p99 ms", "p99 latency, ms", false),
    P999("p99.9 ms", "p99.9 latency, ms", false),
    LONGEST("max ms", "Maximum latency, ms", false),
    ALLOCATED("allocated B/op", "Heap allocated per operation, bytes", false),
    WRITTEN("written B/op", "Written to disk per operation, bytes", false),
    FLUSHES("flushes/op", "Flushes (fdatasync) per operation", false),
    /// What the clients cost: beside the servers' it tells whether they were the bottleneck. Nothing to win here.
    GENERATOR_CPU("(generator us)", "CPU time of the load generator per operation, µs", false),
    /// Beside those of the same server without what is looked at.
    P999_TIMES("p99.9 / without", "p99.9 latency during snapshots, divided by that without", false),
    LONGEST_TIMES("max / without", "Maximum latency during snapshots, divided by that without", false),
    /// From the event that it is about until it is over.
    TIME("time ms", "Duration, ms", false),
    /// Of all servers, in the same time.
    CPU("CPU ms", "CPU time during that, ms", false),
    /// Until it serves again.
    RETURNING("MB to returning", "Sent to a returning server, MB", false),
    /// The same stream at a server that was there.
    MISSED("MB missed", "Sent to another server meanwhile, MB", false),
    HEAP("live heap B each", "Live heap, bytes", false),
    RESIDENT("RSS MB each", "Resident memory (RSS) of a server, MB", false),
    /// Counts a page that several processes share for each with its share.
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

    /// For a page, where there is room; the short text also names it in files of results.
    public String heading() {
        return heading;
    }

    @Override
    public String toString() {
        return text;
    }
}
