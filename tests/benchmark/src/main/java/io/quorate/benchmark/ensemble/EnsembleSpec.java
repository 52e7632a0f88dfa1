package io.quorate.benchmark.ensemble;

/// The servers that a workload needs.
///
/// @param servers 1 for a standalone server; see {@link #voters}
/// @param heapMegabytes the maximum heap of each server
/// @param znodes the number of znodes to create before the workload
/// @param roundTripMillis between any two servers; 0 if they connect directly
/// @param processors the number of processors that the JVMs are told to have; 0: those of the machine
public record EnsembleSpec(int servers, int heapMegabytes, int znodes, int roundTripMillis, int processors) {
    /// The default of Quorate's and ZooKeeper's start scripts.
    private static final int DEFAULT_HEAP_MEGABYTES = 1000;

    public static final EnsembleSpec STANDALONE = new EnsembleSpec(1, DEFAULT_HEAP_MEGABYTES, 0, 0, 0);
    public static final EnsembleSpec ENSEMBLE = new EnsembleSpec(3, DEFAULT_HEAP_MEGABYTES, 0, 0, 0);

    /// With 700 bytes more heap for each znode, which leaves room for short-lived objects.
    public static final EnsembleSpec LARGE_TREE = new EnsembleSpec(1, DEFAULT_HEAP_MEGABYTES + 667, 1_000_000, 0, 0);

    /// Servers that mostly wait for the network need little heap.
    public static final EnsembleSpec FAR_APART = new EnsembleSpec(5, 300, 0, 80, 0);

    public boolean isFarApart() {
        return roundTripMillis > 0;
    }

    /// Of servers that are far apart, those beyond the third are observers.
    int voters() {
        return isFarApart() ? Math.min(servers, 3) : servers;
    }

    public EnsembleSpec withServers(int count) {
        return new EnsembleSpec(count, heapMegabytes, znodes, roundTripMillis, processors);
    }

    public EnsembleSpec withHeapOfAtLeast(long bytes) {
        int megabytes = Math.max(heapMegabytes, Math.toIntExact(bytes / 1_000_000));
        return new EnsembleSpec(servers, megabytes, znodes, roundTripMillis, processors);
    }

    /// A copy with this many znodes and the same heap.
    public EnsembleSpec withZnodes(int count) {
        return new EnsembleSpec(servers, heapMegabytes, count, roundTripMillis, processors);
    }

    public EnsembleSpec withProcessors(int count) {
        return new EnsembleSpec(servers, heapMegabytes, znodes, roundTripMillis, count);
    }

    @Override
    public String toString() {
        return (servers == 1 ? "one server" : servers + " servers")
                + (servers > voters() ? ", " + (servers - voters()) + " of them observers" : "")
                + (isFarApart() ? " with round trips of " + roundTripMillis + " ms" : "")
                + (processors == 0 ? "" : " with the threads for " + processors + " processors")
                + (znodes == 0 ? "" : String.format(", %,d znodes", znodes));
    }
}
