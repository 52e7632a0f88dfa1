package io.quorate.runtime.monitoring;

/// Decides from the collector's statistics when to collect the old generation and when to return memory.
final class TrimSchedule {
    enum Step {
        NOTHING,
        /// The old generation has grown and may contain garbage.
        COLLECT,
        /// A busy server has become idle: return memory.
        TRIM
    }

    /// A collection is due when the old generation has grown by this much and has at least doubled.
    private static final long MOST_GATHERED_BYTES = 64L << 20;

    /// With fewer young collections since the last trim, there is little memory to return.
    private static final long WORTH_COLLECTIONS = 5;

    private static final int QUIET_LOOKS = 3;

    private long collections;
    private long trimmedAt;
    private int quietLooks;
    private long leastOldBytes = Long.MAX_VALUE;

    /// @param youngCollections the number of young collections since the start
    /// @param oldBytes the used size of the old generation, including garbage
    Step next(long youngCollections, long oldBytes) {
        quietLooks = youngCollections == collections ? quietLooks + 1 : 0;
        collections = youngCollections;
        leastOldBytes = Math.min(leastOldBytes, oldBytes);
        if (quietLooks >= QUIET_LOOKS && youngCollections - trimmedAt >= WORTH_COLLECTIONS) {
            // Do not count the two collections of the trim itself.
            trimmedAt = youngCollections + 2;
            leastOldBytes = Long.MAX_VALUE;
            return Step.TRIM;
        }
        if (quietLooks == 0 && oldBytes - leastOldBytes > Math.max(MOST_GATHERED_BYTES, leastOldBytes)) {
            leastOldBytes = Long.MAX_VALUE;
            return Step.COLLECT;
        }
        return Step.NOTHING;
    }
}
