package io.quorate.tree;

import io.quorate.model.ZnodePath;
import org.jspecify.annotations.Nullable;

/// The path of a non-root znode and the path of its parent. The root's path is empty.
record ChildPath(String full, String parent) {
    /// Returns null if `path` is the root or is malformed.
    static @Nullable ChildPath of(String path) {
        int slash = path.lastIndexOf('/');
        if (!path.startsWith("/") || slash == path.length() - 1) {
            return null;
        }
        return new ChildPath(path, path.substring(0, slash));
    }

    ZnodeName name() {
        return ZnodeName.of(ZnodePath.name(full));
    }
}
