package io.quorate.benchmark.workload;

/// The measured quantities, in the order of the tables.
public enum Quantity {
    OPERATIONS("ops/s", "Throughput, operations per second"),
    SERVER_CPU("CPU us/op", "CPU time of all servers per operation, µs"),
    REPLICA_CPU("replica us/op", "CPU time of the leader's replica thread per operation, µs"),
    CLIENT_LOOPS_CPU("loops us/op", "CPU time of the leader's event loops for clients per operation, µs"),
    OTHER_THREADS_CPU("others us/op", "CPU time of the leader's other threads per operation, without the JIT, µs"),
    QUIET_CPU("CPU ms/s", "CPU time of all servers per second, ms"),
    CLIENT_CPU("client CPU us/op", "CPU time of the client library per operation, µs"),
    P50("p50 ms", "Median latency, ms"),
    /// Latency divided by the round-trip time between servers.
    ROUND_TRIPS("round trips", "Latency of the fastest tenth, in round trips between servers"),
    P99("p99 ms", "p99 latency, ms"),
    P999("p99.9 ms", "p99.9 latency, ms"),
    MAX("max ms", "Maximum latency, ms"),
    ALLOCATED("allocated B/op", "Heap allocated per operation, bytes"),
    WRITTEN("written B/op", "Written to disk per operation, bytes"),
    SENT_EACH("sent B/op", "Sent to clients per operation, bytes"),
    FLUSHES("flushes/op", "Flushes (fdatasync) per operation"),
    /// Shows whether the load generator was the bottleneck.
    GENERATOR_CPU("(generator us)", "CPU time of the load generator per operation, µs"),
    /// The duration of an event, such as a failover or a restart.
    TIME("time ms", "Duration, ms"),
    /// The CPU time of all servers during that event.
    CPU("CPU ms", "CPU time during that, ms"),
    CLIENTS_CPU("client CPU ms", "CPU time of the client library during that, ms"),
    SENT("MB to clients", "Sent to clients during that, MB"),
    RECEIVED("MB from clients", "Received from clients during that, MB"),
    /// From the first attempt to the success, with reconnects and retries.
    LONGEST_WRITE("longest write ms", "Longest write when the leader fails, ms"),
    CUT_OFF("clients cut off", "Clients cut off when the leader fails"),
    /// Each counts once, however many attempts it needed.
    FAILED_WRITES("writes failed", "Writes that fail when the leader fails"),
    LONGEST_WRITE_IN_CHORES("in chores, ms", "Longest write during scrapes, console pages and a backup, ms"),
    ELECTIONS("elections", "Elections without a fault"),
    FILL("fill s", "Time to reach the size, s"),
    RESTART("restart s", "Time until a killed server serves again, s"),
    JOIN("join s", "Time until a server without data serves, s"),
    READ_P50("read p50 ms", "Median latency of a quiet client's reads, ms"),
    READ_P99("read p99 ms", "p99 latency of a quiet client's reads, ms"),
    WRITE_P50("write p50 ms", "Median latency of a quiet client's writes, ms"),
    WRITE_P99("write p99 ms", "p99 latency of a quiet client's writes, ms"),
    DISCONNECTS("disconnects", "Disconnects of a quiet client"),
    LOST_SESSIONS("sessions lost", "Sessions that idle or quiet clients lose"),
    /// Infinite if the measurement ends first.
    NAMED("s until named", "Time until a condition names the noisy client, s"),
    EARLY_ZNODES("znodes early", "Most znodes in the first tenth of the time"),
    PEAK_ZNODES("znodes peak", "Most znodes"),
    END_ZNODES("znodes end", "Znodes at the end"),
    STORED("znodes stored", "Znodes that the server accepts"),
    HEAP("live heap B each", "Live heap, bytes"),
    LIVE_HEAP("live heap MB", "Live heap of a follower, MB"),
    RESIDENT("RSS MB each", "Resident memory (RSS) of a server, MB"),
    /// Divides each shared page among the processes that map it.
    PROPORTIONAL("PSS MB each", "Proportional resident memory (PSS) of a server, MB");

    private final String text;
    private final String heading;

    Quantity(String text, String heading) {
        this.text = text;
        this.heading = heading;
    }

    /// Whether the quantity counts things, so that it needs no decimals.
    public boolean isCount() {
        return this == CUT_OFF
                || this == FAILED_WRITES
                || this == DISCONNECTS
                || this == LOST_SESSIONS
                || this == ELECTIONS;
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
