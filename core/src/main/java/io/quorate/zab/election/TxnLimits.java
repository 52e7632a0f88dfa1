package io.quorate.zab.election;

/// The size limits of txns, in bytes.
///
/// @param proposedBytes the largest txn that this server proposes
/// @param readBytes the largest txn that this server can read; it reports this limit to the others
/// @param silentBytes the limit assumed for a server that reports none: that of ZooKeeper with the same settings
public record TxnLimits(int proposedBytes, int readBytes, int silentBytes) {
    public static TxnLimits everywhere(int bytes) {
        return new TxnLimits(bytes, bytes, bytes);
    }
}
