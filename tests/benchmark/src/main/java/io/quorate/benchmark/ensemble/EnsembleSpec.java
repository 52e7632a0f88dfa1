package io.quorate.benchmark.ensemble;

/// The servers that a workload needs.
///
/// @param servers 1 for a standalone server
/// @param observers how many of the servers are observers
/// @param heapMegabytes the maximum heap of each server
/// @param znodes the number of znodes to create before the workload
/// @param distance the network between any two servers
/// @param snapshots whether the servers take snapshots
/// @param faultyDisks whether a server's disk can be made to hang
/// @param processors the number of processors that the JVMs are told to have; 0: those of the machine
public record EnsembleSpec(
        int servers,
        int observers,
        int heapMegabytes,
        int znodes,
        Distance distance,
        boolean snapshots,
        boolean faultyDisks,
        int processors) {
    /// The default of Quorate's and ZooKeeper's start scripts.
    private static final int DEFAULT_HEAP_MEGABYTES = 1000;

    /// An upper bound for one of the benchmark's znodes, with room for short-lived objects.
    private static final int HEAP_BYTES_PER_ZNODE = 700;

    public static final EnsembleSpec STANDALONE = local(1);
    public static final EnsembleSpec ENSEMBLE = local(3);

    /// Servers that mostly wait for the network need little heap.
    private static final int FAR_HEAP_MEGABYTES = 300;

    /// Too fast to be a limit.
    private static final Distance PROXIED = new Distance(0, 10_000);

    private static EnsembleSpec local(int servers) {
        return new EnsembleSpec(servers, 0, DEFAULT_HEAP_MEGABYTES, 0, Distance.NONE, true, false, 0);
    }

    /// Five servers.
    public static EnsembleSpec farApart(int observers, Distance distance) {
        return new EnsembleSpec(5, observers, FAR_HEAP_MEGABYTES, 0, distance, true, false, 0);
    }

    public boolean isFarApart() {
        return !distance.equals(Distance.NONE);
    }

    /// The prefix of workload names: empty, `ensemble-`, `cores-`, `far-80-`, `far-80-100mbit-`.
    public String prefix() {
        if (!isFarApart()) {
            return (processors == 0 ? "" : "cores-") + (servers == 1 ? "" : "ensemble-");
        }
        int megabits = distance.megabitsPerSecond();
        return "far-" + distance.roundTripMillis() + "-" + (megabits == 0 ? "" : megabits + "mbit-");
    }

    /// A copy with this many znodes, and a heap that is large enough for them.
    public EnsembleSpec sizedFor(int count) {
        int needed = (int) (((long) count * HEAP_BYTES_PER_ZNODE) >> 20);
        return new EnsembleSpec(
                servers,
                observers,
                DEFAULT_HEAP_MEGABYTES + needed,
                count,
                distance,
                snapshots,
                faultyDisks,
                processors);
    }

    /// A copy with this many znodes and the same heap.
    public EnsembleSpec withZnodes(int count) {
        return new EnsembleSpec(servers, observers, heapMegabytes, count, distance, snapshots, faultyDisks, processors);
    }

    public EnsembleSpec withoutSnapshots() {
        return new EnsembleSpec(servers, observers, heapMegabytes, znodes, distance, false, faultyDisks, processors);
    }

    /// A copy with proxies between the servers, which count or stop the traffic but do not delay it.
    public EnsembleSpec withProxies() {
        return new EnsembleSpec(servers, observers, heapMegabytes, znodes, PROXIED, snapshots, faultyDisks, processors);
    }

    EnsembleSpec withFaultyDisks() {
        return new EnsembleSpec(servers, observers, heapMegabytes, znodes, distance, snapshots, true, processors);
    }

    public EnsembleSpec withProcessors(int count) {
        return new EnsembleSpec(servers, observers, heapMegabytes, znodes, distance, snapshots, faultyDisks, count);
    }

    @Override
    public String toString() {
        return (servers == 1 ? "one server" : servers + " servers")
                + (observers == 0 ? "" : ", " + observers + " of them observers")
                + (isFarApart() ? " with " + distance : "")
                + (processors == 0 ? "" : " with the threads for " + processors + " processors")
                + (znodes == 0 ? "" : String.format(", %,d znodes", znodes));
    }
}
