package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.distance.Distance;

/// Which servers a workload needs.
///
/// @param servers 1, standalone, or more, an ensemble
/// @param observers how many of them are
/// @param heapMegabytes how large the heap of each may become
/// @param znodes how many there are from the start
/// @param distance between any two servers
/// @param snapshots whether they take any
public record Stage(int servers, int observers, int heapMegabytes, int znodes, Distance distance, boolean snapshots) {
    /// What the start scripts of both kinds of servers set when nobody says anything.
    private static final int DEFAULT_HEAP_MEGABYTES = 1000;

    /// Most that a znode of ours takes in a server, with room for what lives a short time.
    private static final int HEAP_BYTES_PER_ZNODE = 700;

    public static final Stage ALONE = together(1);
    public static final Stage ENSEMBLE = together(3);

    /// Work that waits for the network most of the time needs little.
    private static final int FAR_HEAP_MEGABYTES = 300;

    private static Stage together(int servers) {
        return new Stage(servers, 0, DEFAULT_HEAP_MEGABYTES, 0, Distance.NONE, true);
    }

    /// Five servers.
    public static Stage farApart(int observers, Distance distance) {
        return new Stage(5, observers, FAR_HEAP_MEGABYTES, 0, distance, true);
    }

    public boolean isFarApart() {
        return !distance.equals(Distance.NONE);
    }

    /// Of the names of workloads: nothing, `ensemble-`, `far-80-`, `far-80-100mbit-`.
    public String prefix() {
        if (!isFarApart()) {
            return servers == 1 ? "" : "ensemble-";
        }
        int megabits = distance.megabitsPerSecond();
        return "far-" + distance.roundTripMillis() + "-" + (megabits == 0 ? "" : megabits + "mbit-");
    }

    /// The same with so many znodes, and a heap that has room for them.
    public Stage with(int someZnodes) {
        int needed = (int) (((long) someZnodes * HEAP_BYTES_PER_ZNODE) >> 20);
        return new Stage(servers, observers, DEFAULT_HEAP_MEGABYTES + needed, someZnodes, distance, snapshots);
    }

    /// The same with so many znodes, and the same heap.
    public Stage withZnodes(int someZnodes) {
        return new Stage(servers, observers, heapMegabytes, someZnodes, distance, snapshots);
    }

    public Stage withoutSnapshots() {
        return new Stage(servers, observers, heapMegabytes, znodes, distance, false);
    }

    @Override
    public String toString() {
        return (servers == 1 ? "one server" : servers + " servers")
                + (observers == 0 ? "" : ", " + observers + " of them observers")
                + (isFarApart() ? " with " + distance : "")
                + (znodes == 0 ? "" : String.format(", %,d znodes", znodes));
    }
}
