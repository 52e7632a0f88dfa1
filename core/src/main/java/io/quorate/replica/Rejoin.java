package io.quorate.replica;

/// Why a server may lack txns that it has acknowledged. Such a server is rejoining: it neither votes nor counts for a
/// quorum until it has a leader's history on disk.
public enum Rejoin {
    NONE,
    /// It is new or has lost its data, and has received none or a part of a history since.
    EMPTY,
    /// Its files are unusable. They stay untouched until a leader admits the server.
    DAMAGED,
    /// It has given up its history: for a recovery, by `quorate rejoin`, or because no client has written to it.
    SUPERSEDED,
    /// Its files are an older copy: another server knows that it had come further.
    OUTDATED
}
