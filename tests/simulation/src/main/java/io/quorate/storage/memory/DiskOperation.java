package io.quorate.storage.memory;

/// The kinds of disk operation.
public enum DiskOperation {
    LIST,
    READ,
    CREATE_DIRECTORY,
    CREATE,
    WRITE,
    /// Extends or truncates a file.
    RESIZE,
    /// Syncs the content of a file.
    SYNC,
    RENAME,
    DELETE,
    SYNC_DIRECTORY
}
