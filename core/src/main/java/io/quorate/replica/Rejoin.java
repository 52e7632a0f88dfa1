package io.quorate.replica;

/// Why a server may lack txns that it has acknowledged. Such a server is rejoining: it neither votes nor counts for a
/// quorum until it has a leader's history on disk.
public enum Rejoin {
    NONE,
    /// It has lost its data, and has received none or a part of it since.
    EMPTY,
    /// Its files are unusable. They stay untouched until a leader admits the server.
    DAMAGED,
    /// Its history is not the ensemble's: it is foreign, or from before a recovery.
    SUPERSEDED,
    /// Its files are an older copy: another server knows that it had come further.
    OUTDATED
}
