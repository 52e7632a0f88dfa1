package io.quorate.replica;

/// The size limits of txns, in bytes.
///
/// @param maxProposalBytes the largest txn that this server proposes
/// @param maxReadBytes the largest txn that this server can read; it reports this limit to the others
/// @param assumedPeerBytes the limit assumed for a server that reports none: that of ZooKeeper with the same settings
public record TxnLimits(int maxProposalBytes, int maxReadBytes, int assumedPeerBytes) {
    public static TxnLimits uniform(int bytes) {
        return new TxnLimits(bytes, bytes, bytes);
    }
}
