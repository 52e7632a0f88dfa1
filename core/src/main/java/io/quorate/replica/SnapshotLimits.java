package io.quorate.replica;

/// The maximum amount of log between two snapshots. The limit that is reached first applies.
///
/// @param txns at least 2. The {@linkplain #USUAL_TXNS default} is raised for a large tree: its snapshots are
/// expensive to write, and loading one takes much longer than replaying the txns
/// @param bytes the total size of the txns; 0 for no limit
public record SnapshotLimits(int txns, long bytes) {
    /// The default for `txns`.
    public static final int USUAL_TXNS = 100_000;

    /// A limit on the number of txns only.
    public static SnapshotLimits txns(int txns) {
        return new SnapshotLimits(txns, 0);
    }
}
