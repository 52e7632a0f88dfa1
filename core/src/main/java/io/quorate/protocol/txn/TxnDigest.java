package io.quorate.protocol.txn;

/// The digest of the whole tree after a txn. Only version 2 is in use.
public record TxnDigest(int version, long treeDigest) {
    public static final int VERSION = 2;

    /// Digests of different versions cannot be compared.
    public boolean contradicts(TxnDigest other) {
        return version == other.version && treeDigest != other.treeDigest;
    }
}
