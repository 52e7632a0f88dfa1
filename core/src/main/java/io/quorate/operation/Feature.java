package io.quorate.operation;

/// The optional features that ClickHouse Keeper clients detect, with their bit numbers in
/// `/keeper/feature_flags`.
enum Feature {
    FILTERED_LIST(0, true),
    MULTI_READ(1, true),
    CHECK_NOT_EXISTS(2, false),
    CREATE_IF_NOT_EXISTS(3, false),
    REMOVE_RECURSIVE(4, false),
    MULTI_WATCHES(5, true),
    CHECK_STAT(6, false),
    PERSISTENT_WATCHES(7, true),
    CREATE_WITH_STATS(8, true),
    TRY_REMOVE(9, false),
    LIST_WITH_STATS_AND_DATA(10, true),
    LIST_RECURSIVE(11, true),
    /// Advertised only if extended types are enabled.
    CREATE_WITH_TTL(12, true),
    MAX_REQUEST_SIZE(13, true),
    CREATE_CONTAINER(14, true);

    private static final int HIGHEST_NUMBER = 14;

    private final int number;

    /// Whether the feature works with any leader, including ZooKeeper.
    private final boolean worksWithAnyLeader;

    Feature(int number, boolean worksWithAnyLeader) {
        this.number = number;
        this.worksWithAnyLeader = worksWithAnyLeader;
    }

    /// Returns the advertised features as a bit set, with the most significant bit of each byte first.
    ///
    /// @param leaderHasExtensions whether the leader supports the extension operations
    /// @param extendedTypes whether TTL znodes are enabled
    static byte[] flags(boolean leaderHasExtensions, boolean extendedTypes) {
        byte[] flags = new byte[HIGHEST_NUMBER / Byte.SIZE + 1];
        for (Feature feature : values()) {
            if ((feature.worksWithAnyLeader || leaderHasExtensions) && (extendedTypes || feature != CREATE_WITH_TTL)) {
                flags[feature.number / Byte.SIZE] |= (byte) (1 << (Byte.SIZE - 1 - feature.number % Byte.SIZE));
            }
        }
        return flags;
    }
}
