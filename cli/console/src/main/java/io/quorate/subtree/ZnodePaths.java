package io.quorate.subtree;

import io.quorate.model.ZnodePath;

/// Relations between paths and subtrees.
public final class ZnodePaths {
    private ZnodePaths() {}

    /// The path after `from` was renamed to `to`.
    public static String moved(String path, String from, String to) {
        return path.equals(from) ? to : ZnodePath.child(to, path.substring(from.equals("/") ? 1 : from.length() + 1));
    }

    /// Whether `znode` is `above` itself or one of its descendants.
    public static boolean isWithin(String znode, String above) {
        return znode.equals(above) || znode.startsWith(ZnodePath.child(above, ""));
    }

    /// Returns the number of names in `path`; 0 for the root.
    public static int depth(String path) {
        return path.equals("/") ? 0 : (int) path.chars().filter(c -> c == '/').count();
    }

    public static boolean isSystem(String path) {
        return isWithin(path, "/zookeeper");
    }
}
