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
    SYNC_DIRECTORY;

    /// Whether the operation accesses the content of a file, not a directory. The storage thread and the
    /// snapshot thread may interleave at these operations; directory changes are mutually exclusive.
    public boolean accessesContent() {
        return this == READ || this == CREATE || this == WRITE || this == RESIZE || this == SYNC;
    }
}
