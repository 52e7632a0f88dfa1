package io.quorate.model;

/// The metadata of a znode as stored (`StatPersisted` in snapshots). `cversion` counts only creations of
/// children, and is also the counter for sequential names.
public record StoredStat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        long pzxid) {
    /// The stat of a system znode in a new tree.
    public static final StoredStat ZERO = new StoredStat(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /// Returns a copy with the fields that change without a write to the znode's data.
    public StoredStat with(int cversion, int aversion, long pzxid) {
        return new StoredStat(czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, pzxid);
    }
}
