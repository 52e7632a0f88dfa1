package io.quorate.simulation.reference;

/// A watch on a path.
public record Watch(WatchKind kind, String path) {
    /// Whether a change of the znode at `changed` triggers this watch.
    boolean firesFor(String changed) {
        return kind.firesForZnode() && (path.equals(changed) || isAbove(changed));
    }

    /// Whether creating or deleting a child of `parent` triggers this watch.
    boolean firesForChildrenOf(String parent) {
        return kind.firesForChildren() && path.equals(parent);
    }

    private boolean isAbove(String changed) {
        return kind == WatchKind.PERSISTENT_RECURSIVE
                && (path.equals("/") || (changed.startsWith(path) && changed.charAt(path.length()) == '/'));
    }
}
