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
    private static final long MIN_OLD_GROWTH_BYTES = 64L << 20;

    /// With fewer young collections since the last trim, there is little memory to return.
    private static final long MIN_COLLECTIONS_FOR_TRIM = 5;

    private static final int IDLE_CHECKS = 3;

    private long collections;
    private long trimmedAt;
    private int idleChecks;
    private long minOldBytes = Long.MAX_VALUE;

    /// @param youngCollections the number of young collections since the start
    /// @param oldBytes the used size of the old generation, including garbage
    Step next(long youngCollections, long oldBytes) {
        idleChecks = youngCollections == collections ? idleChecks + 1 : 0;
        collections = youngCollections;
        minOldBytes = Math.min(minOldBytes, oldBytes);
        if (idleChecks >= IDLE_CHECKS && youngCollections - trimmedAt >= MIN_COLLECTIONS_FOR_TRIM) {
            // Do not count the two collections of the trim itself.
            trimmedAt = youngCollections + 2;
            minOldBytes = Long.MAX_VALUE;
            return Step.TRIM;
        }
        if (idleChecks == 0 && oldBytes - minOldBytes > Math.max(MIN_OLD_GROWTH_BYTES, minOldBytes)) {
            minOldBytes = Long.MAX_VALUE;
            return Step.COLLECT;
        }
        return Step.NOTHING;
    }
}
