package io.quorate.client;

import static io.quorate.model.ZnodePath.isForbidden;
import static io.quorate.model.ZnodePath.isValid;

/// Checks a path by the servers' rules before anything is sent. The messages are those of ZooKeeper's client.
public final class ZnodePath {
    private ZnodePath() {}

    /// @throws IllegalArgumentException naming the rule that `path` breaks
    public static void check(String path) {
        if (!isValid(path)) {
            throw new IllegalArgumentException(problem(path));
        }
    }

    /// Checks the path of a sequential znode, whose name may be empty as the server appends a number.
    ///
    /// @throws IllegalArgumentException naming the rule that `path` breaks
    public static void checkPrefix(String path) {
        check(path.isEmpty() ? path : path + "1");
    }

    private static String problem(String path) {
        if (path.isEmpty()) {
            return "Path length must be > 0";
        }
        if (!path.startsWith("/")) {
            return "Path must start with / character";
        }
        if (path.endsWith("/")) {
            return "Path must not end with / character";
        }
        int start = 1;
        for (String name : path.substring(1).split("/", -1)) {
            if (name.isEmpty() || !isValid("/" + name)) {
                return "Invalid path string \"" + path + "\" caused by " + problemOfName(name, start);
            }
            start += name.length() + 1;
        }
        throw new IllegalStateException("an invalid path has an invalid name");
    }

    private static String problemOfName(String name, int start) {
        for (int i = 0; i < name.length(); i++) {
            if (isForbidden(name.charAt(i))) {
                return (name.charAt(i) == 0 ? "null character not allowed @" : "invalid character @") + (start + i);
            }
        }
        return name.isEmpty()
                ? "empty node name specified @" + start
                : "relative paths not allowed @" + (start + name.length() - 1);
    }
}
