package io.quorate.replica;

/// The size of the tree, in logical bytes.
///
/// @param limitBytes 0 for no limit
public record MemoryUse(long usedBytes, long limitBytes) {
    public static final MemoryUse UNKNOWN = new MemoryUse(0, 0);
}
