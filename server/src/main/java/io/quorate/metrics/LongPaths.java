package io.quorate.metrics;

/// Bounds the memory of statistics that keep paths: a path may be as long as a request.
public final class LongPaths {
    static final int MAX_CHARS = 1024;

    private LongPaths() {}

    /// Returns the path, truncated and followed by `...` if it is too long.
    public static String shortened(String path) {
        return path.length() <= MAX_CHARS ? path : path.substring(0, MAX_CHARS) + "...";
    }
}
