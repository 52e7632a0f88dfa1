package io.quorate.console;

/// Parents and children of paths.
final class ZnodePaths {
    static final String SYSTEM = "/zookeeper";

    private ZnodePaths() {}

    static String child(String path, String name) {
        return (path.equals("/") ? "" : path) + "/" + name;
    }

    static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    /// The path after `from` was renamed to `to`.
    static String moved(String path, String from, String to) {
        return path.equals(from) ? to : child(to, path.substring(from.equals("/") ? 1 : from.length() + 1));
    }

    static boolean isWithin(String path, String top) {
        return path.equals(top) || path.startsWith(child(top, ""));
    }
}
