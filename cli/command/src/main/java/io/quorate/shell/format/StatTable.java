package io.quorate.shell.format;

import io.quorate.model.Stat;

/// A stat for people: sizes, times with ages, versions, and the zxids under ZooKeeper's names.
public final class StatTable {
    private StatTable() {}

    public static String of(String path, Stat stat, long nowMillis) {
        return String.join(
                System.lineSeparator(),
                path,
                "  data      " + count(stat.dataLength(), "byte", "bytes") + ", version " + stat.version(),
                "  children  " + stat.numChildren() + ", version " + stat.cversion(),
                "  ACL       version " + stat.aversion(),
                "  created   " + time(stat.ctime(), nowMillis) + "  czxid " + hex(stat.czxid()),
                "  changed   " + time(stat.mtime(), nowMillis) + "  mzxid " + hex(stat.mzxid()),
                "  owner     " + owner(stat.ephemeralOwner()),
                "  pzxid     " + hex(stat.pzxid()) + ", the last creation or deletion of a child");
    }

    private static String count(long number, String one, String many) {
        return "%,d ".formatted(number) + (number == 1 ? one : many);
    }

    private static String time(long millis, long nowMillis) {
        return millis == 0 ? "with the ensemble" : TimeText.of(millis) + ", " + TimeText.ago(millis, nowMillis);
    }

    /// Servers do not show whether a znode is a container or has a TTL.
    private static String owner(long session) {
        return session == 0 ? "none" : "session " + hex(session) + " (ephemeral)";
    }

    private static String hex(long zxid) {
        return "0x" + Long.toHexString(zxid);
    }
}
