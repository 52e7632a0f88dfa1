package io.quorate.metrics;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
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
        Map.Entry<String, Count> least = Collections.min(counts.entrySet(), BY_COUNT);
        counts.remove(least.getKey());
        return least.getValue().atMost();
    }

    /// Returns a lower bound of each item's count.
    Map<String, Long> counts() {
        Map<String, Long> lowerBounds = new HashMap<>();
        counts.forEach((item, count) -> lowerBounds.put(item, count.atMost() - count.inherited()));
        return lowerBounds;
    }
}
