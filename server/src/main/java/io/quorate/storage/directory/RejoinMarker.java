package io.quorate.storage.directory;

/// What the file `rejoining` says about the history in its directory.
public enum RejoinMarker {
    /// There is no such file: the history is whole.
    NONE,
    /// The history may lack txns that this server has acknowledged.
    EMPTY,
    /// A recovery has abandoned the history. A leader's snapshot does not delete its files.
    SUPERSEDED,
    /// The directory is an older copy, and may lack txns that this server has acknowledged.
    OUTDATED
}
