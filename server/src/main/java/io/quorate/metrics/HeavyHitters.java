package io.quorate.metrics;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the most frequent items in bounded memory, with the Space-Saving algorithm (Metwally et al., 2005). A
/// new item replaces the least frequent one and inherits its count.
///
/// Every item whose share of the total exceeds 1 / {@link #CAPACITY} is retained.
final class HeavyHitters {
    static final int CAPACITY = 200;

    private static final Comparator<Map.Entry<String, Count>> BY_COUNT =
            Comparator.comparingLong(entry -> entry.getValue().atMost());

    private final Map<String, Count> counts = new HashMap<>();

    /// The items that had the lowest count at the last scan. Counts only grow, so one scan serves many evictions.
    /// A scan for each new item took 7 % of a server's CPU time under a lock, whose znodes all have new names.
    private final List<String> leastFrequent = new ArrayList<>();

    private long leastCount;

    /// @param inherited the count of the item that this one replaced
    private record Count(long atMost, long inherited) {
        Count and(long times) {
            return new Count(atMost + times, inherited);
        }
    }

    void add(String item, long times) {
        Count known = counts.get(item);
        if (known == null) {
            long inherited = counts.size() < CAPACITY ? 0 : evictLeastFrequent();
            known = new Count(inherited, inherited);
        }
        counts.put(item, known.and(times));
    }

    private long evictLeastFrequent() {
        while (true) {
            if (leastFrequent.isEmpty()) {
                findLeastFrequent();
            }
            String item = leastFrequent.removeLast();
            Count count = counts.get(item);
            if (count != null && count.atMost() == leastCount) {
                counts.remove(item);
                return leastCount;
            }
        }
    }

    private void findLeastFrequent() {
        leastCount = Collections.min(counts.entrySet(), BY_COUNT).getValue().atMost();
        counts.forEach((item, count) -> {
            if (count.atMost() == leastCount) {
                leastFrequent.add(item);
            }
        });
    }

    /// Returns a lower bound of each item's count.
    Map<String, Long> counts() {
        Map<String, Long> lowerBounds = new HashMap<>();
        counts.forEach((item, count) -> lowerBounds.put(item, count.atMost() - count.inherited()));
        return lowerBounds;
    }
}
