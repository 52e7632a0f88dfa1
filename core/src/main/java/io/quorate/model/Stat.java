package io.quorate.model;

/// The metadata of a znode as clients see it. `cversion` counts creations and deletions of children. Times are
/// milliseconds since 1970.
public record Stat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {}
