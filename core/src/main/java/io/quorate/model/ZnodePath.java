package io.quorate.model;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Validates and splits znode paths. A valid path is `/` or of the form `/a/b`, with components that consist of
/// printable characters and are not empty, `.` or `..`. Paths are plain strings, exactly as the client sent
/// them.
public final class ZnodePath {
    public static final String ROOT = "/";

    /// A `sync` of this path fails with NONODE while the server's disk has made no progress since the client
    /// connected. No other request shows that, and ZooKeeper takes it for an ordinary `sync`.
    public static final String DISK_PROBE = "/zookeeper/quorate-disk";

    /// The parent of the operator's rules for clients.
    public static final String CLIENT_RULES = "/zookeeper/quorate-clients";

    /// The paths of the znodes of stopping servers begin with this.
    public static final String STOP_QUEUE_PREFIX = "/zookeeper/stopping-";

    /// The system znodes. Every tree has them, and they cannot be deleted.
    private static final Set<String> SYSTEM_PATHS = Set.of(ROOT, "/zookeeper", "/zookeeper/quota", "/zookeeper/config");

    private ZnodePath() {}

    public static boolean isValid(@Nullable String path) {
        if (path == null || path.isEmpty() || path.charAt(0) != '/') {
            return false;
        }
        if (path.length() == 1) {
            return true;
        }
        int componentStart = 1;
        for (int i = 1; i <= path.length(); i++) {
            if (i == path.length() || path.charAt(i) == '/') {
                if (isEmptyOrRelative(path, componentStart, i)) {
                    return false;
                }
                componentStart = i + 1;
            } else if (isForbidden(path.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /// Whether servers act on this znode, so that only the super user may create or delete it. Its parent is open.
    public static boolean isServerOwned(String path) {
        return path.equals(CLIENT_RULES) || path.startsWith(STOP_QUEUE_PREFIX);
    }

    private static boolean isEmptyOrRelative(String path, int start, int end) {
        int length = end - start;
        return length == 0
                || (path.charAt(start) == '.' && (length == 1 || (length == 2 && path.charAt(start + 1) == '.')));
    }

    /// Whether `c` is not allowed in a path. As in ZooKeeper, these are control characters, surrogates, the
    /// private use area and the specials.
    public static boolean isForbidden(char c) {
        return c <= '\u001F' || (c >= '\u007F' && c <= '\u009F') || (c >= 0xD800 && c <= 0xF8FF) || c >= 0xFFF0;
    }

    /// Returns the part before the last slash; `/` for top-level znodes and for the root.
    public static String parent(String path) {
        int lastSlash = path.lastIndexOf('/');
        return lastSlash <= 0 ? ROOT : path.substring(0, lastSlash);
    }

    /// Returns the part after the last slash; empty for the root.
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    public static String child(String parent, String name) {
        return parent.equals(ROOT) ? ROOT + name : parent + "/" + name;
    }

    /// Whether `path` is a system znode, which cannot be deleted.
    public static boolean isReserved(String path) {
        return SYSTEM_PATHS.contains(path);
    }
}
