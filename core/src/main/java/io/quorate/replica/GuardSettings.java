package io.quorate.replica;

import io.quorate.operation.MemoryLimit;

/// How a server protects itself against lost data and a full heap.
///
/// @param healsFromPeers whether servers tell each other who has had data, and who has lost it
/// @param memoryLimitBytes the size at which the tree stops growing if this server votes; 0 for no limit
/// @param defaultMemoryLimitBytes the limit that follows from this server's heap; 0 if the heap is unknown
/// @param needsAllVotersFirst whether an empty directory votes only after a roll call of all voters. That needs
///     `healsFromPeers`, and an ensemble
public record GuardSettings(
        boolean healsFromPeers, long memoryLimitBytes, long defaultMemoryLimitBytes, boolean needsAllVotersFirst) {
    /// ZooKeeper's behavior.
    public static final GuardSettings OFF = new GuardSettings(false, 0);

    /// With a first election by a majority.
    public GuardSettings(boolean healsFromPeers, long memoryLimitBytes, long defaultMemoryLimitBytes) {
        this(healsFromPeers, memoryLimitBytes, defaultMemoryLimitBytes, false);
    }

    /// With a configured limit.
    public GuardSettings(boolean healsFromPeers, long memoryLimitBytes) {
        this(healsFromPeers, memoryLimitBytes, 0);
    }

    /// Whether the limit follows from the heap, and not from an operator's choice.
    public boolean hasDefaultMemoryLimit() {
        return memoryLimitBytes > 0 && memoryLimitBytes == defaultMemoryLimitBytes;
    }

    /// Whether the heap holds a tree of this size beside any other that fits into it at all.
    public boolean holdsSecondTree(long treeBytes) {
        return defaultMemoryLimitBytes == 0 || treeBytes <= defaultMemoryLimitBytes / 8;
    }

    /// The limit that tells how large the heap is. A low configured limit says nothing about that.
    public MemoryLimit heapLimit() {
        return memoryLimitBytes == 0
                ? MemoryLimit.NONE
                : new MemoryLimit(Math.max(memoryLimitBytes, defaultMemoryLimitBytes));
    }
}
