package io.quorate.simulation.reference;

/// The types of watch.
public enum WatchKind {
    /// Set by getData. Fires once, when the znode is changed or deleted.
    DATA,
    /// Set by exists. Fires once, when the znode is created, changed or deleted. The server treats it as
    /// {@link #DATA}.
    EXIST,
    /// Set by getChildren. Fires once, when the children change or the znode is deleted.
    CHILD,
    /// Fires for all of the above, every time.
    PERSISTENT,
    /// Fires every time the znode or a descendant is created, changed or deleted. Gets no child events.
    PERSISTENT_RECURSIVE;

    /// Whether the watch is removed after its first event.
    public boolean isOneShot() {
        return switch (this) {
            case DATA, EXIST, CHILD -> true;
            case PERSISTENT, PERSISTENT_RECURSIVE -> false;
        };
    }

    /// Whether changes of the znode itself trigger the watch.
    boolean firesForZnode() {
        return this != CHILD;
    }

    /// Whether creating or deleting a child triggers the watch.
    boolean firesForChildren() {
        return this == CHILD || this == PERSISTENT;
    }
}
