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

    /// The system znodes. Every tree has them, and they cannot be deleted.
    private static final Set<String> SYSTEM_PATHS = Set.of(ROOT, "/zookeeper", "/zookeeper/quota", "/zookeeper/config");

    private ZnodePath() {}

    public static boolean isValid(@Nullable String path) {
        return validationError(path) == null;
    }

    /// Returns a sentence that says why `path` is invalid, or null if it is valid.
    public static @Nullable String validationError(@Nullable String path) {
        if (path == null || path.isEmpty()) {
            return "A path must not be empty.";
        }
        if (path.charAt(0) != '/') {
            return "The path \"" + printable(path) + "\" must start with a slash.";
        }
        if (path.length() == 1) {
            return null;
        }
        int componentStart = 1;
        for (int i = 1; i <= path.length(); i++) {
            if (i == path.length() || path.charAt(i) == '/') {
                String problem = componentError(path, componentStart, i);
                if (problem != null) {
                    return problem;
                }
                componentStart = i + 1;
            } else if (isForbidden(path.charAt(i))) {
                return "The path \"%s\" contains U+%04X at index %d, which is not allowed in a path."
                        .formatted(printable(path), (int) path.charAt(i), i);
            }
        }
        return null;
    }

    private static @Nullable String componentError(String path, int start, int end) {
        int length = end - start;
        if (length == 0) {
            return end == path.length()
                    ? "The path \"" + printable(path) + "\" must not end with a slash."
                    : "The path \"" + printable(path) + "\" has an empty component at index " + start + ".";
        }
        boolean relative = path.charAt(start) == '.' && (length == 1 || (length == 2 && path.charAt(start + 1) == '.'));
        return relative
                ? "The path \"" + printable(path) + "\" must not be relative: it has the component \""
                        + path.substring(start, end) + "\" at index " + start + "."
                : null;
    }

    /// Whether `c` is not allowed in a path. As in ZooKeeper, these are control characters, surrogates, the
    /// private use area and the specials.
    public static boolean isForbidden(char c) {
        return c <= '\u001F' || (c >= '\u007F' && c <= '\u009F') || (c >= 0xD800 && c <= 0xF8FF) || c >= 0xFFF0;
    }

    private static String printable(String path) {
        StringBuilder escaped = new StringBuilder(path.length());
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            escaped.append(isForbidden(c) ? '?' : c);
        }
        return escaped.toString();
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
