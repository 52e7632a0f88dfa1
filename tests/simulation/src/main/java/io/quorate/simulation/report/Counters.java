package io.quorate.simulation.report;

import java.util.SortedMap;
import java.util.TreeMap;

/// Event counters, sorted by name.
public final class Counters {
    public static final String CHECKED_REPLIES = "replies checked";
    public static final String COMMITTED_TXNS = "txns committed";

    /// The prefix of the faults that were planned, but not injected.
    public static final String SKIPPED = "skipped: ";

    private final SortedMap<String, Long> counts = new TreeMap<>();

    public void count(String what) {
        count(what, 1);
    }

    public void count(String what, long times) {
        counts.merge(what, times, Long::sum);
    }

    /// Returns 0 for an event that was never counted.
    public long get(String what) {
        return counts.getOrDefault(what, 0L);
    }

    /// Adds all counters of `other`.
    public void add(Counters other) {
        other.counts.forEach(this::count);
    }

    /// A copy, sorted by name.
    public SortedMap<String, Long> counts() {
        return new TreeMap<>(counts);
    }
}
