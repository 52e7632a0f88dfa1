package io.quorate.replica;

/// How a server protects itself against lost data and a full heap.
///
/// @param healsFromPeers whether servers tell each other who has had data, and who has lost it
/// @param memoryLimitBytes the largest tree that this server can hold; 0 for no limit
public record GuardSettings(boolean healsFromPeers, long memoryLimitBytes) {
    /// ZooKeeper's behavior.
    public static final GuardSettings OFF = new GuardSettings(false, 0);
}
