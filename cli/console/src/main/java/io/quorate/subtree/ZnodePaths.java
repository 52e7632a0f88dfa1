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

    /// The order of an export: each znode directly before its descendants, and siblings by name.
    public static int compare(String one, String other) {
        for (int i = 0; i < Math.min(one.length(), other.length()); i++) {
            char left = one.charAt(i);
            char right = other.charAt(i);
            if (left != right) {
                return left == '/' ? -1 : right == '/' ? 1 : left - right;
            }
        }
        return one.length() - other.length();
    }

    /// Returns the number of names in `path`; 0 for the root.
    public static int depth(String path) {
        return path.equals("/") ? 0 : (int) path.chars().filter(c -> c == '/').count();
    }

    public static boolean isSystem(String path) {
        return isWithin(path, "/zookeeper");
    }
}
