package io.quorate.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the most frequent items in bounded memory, with the Space-Saving algorithm (Metwally et al., 2005). A
/// new item replaces the least frequent one and inherits its count.
///
/// Every item whose share of the total exceeds 1 / {@link #CAPACITY} is retained.
final class HeavyHitters {
    static final int CAPACITY = 200;

    private final Map<String, Count> counts = new HashMap<>();

    /// The items that had the lowest count at the last scan. Counts only grow, so one scan serves many evictions.
    /// A scan for each new item took 7 % of a server's CPU time under a lock, whose znodes all have new names.
    private final List<Count> leastFrequent = new ArrayList<>();

    private long leastCount;

    private static final class Count {
        private final String item;

        /// The count of the item that this one replaced.
        private final long inherited;

        private long atMost;

        Count(String item, long inherited) {
            this.item = item;
            this.inherited = inherited;
            this.atMost = inherited;
        }
    }

    void add(String item, long times) {
        Count count = counts.get(item);
        if (count == null) {
            count = new Count(item, counts.size() < CAPACITY ? 0 : evictLeastFrequent());
            counts.put(item, count);
        }
        count.atMost += times;
    }

    private long evictLeastFrequent() {
        while (true) {
            if (leastFrequent.isEmpty()) {
                findLeastFrequent();
            }
            Count count = leastFrequent.removeLast();
            if (count.atMost == leastCount) {
                counts.remove(count.item);
                return leastCount;
            }
        }
    }

    private void findLeastFrequent() {
        leastCount = Long.MAX_VALUE;
        for (Count count : counts.values()) {
            if (count.atMost < leastCount) {
                leastCount = count.atMost;
                leastFrequent.clear();
            }
            if (count.atMost == leastCount) {
                leastFrequent.add(count);
            }
        }
    }

    /// Returns a lower bound of each item's count.
    Map<String, Long> counts() {
        Map<String, Long> lowerBounds = new HashMap<>();
        counts.forEach((item, count) -> lowerBounds.put(item, count.atMost - count.inherited));
        return lowerBounds;
    }
}
