package io.quorate.shell.format;

import io.quorate.admin.Numbers;
import io.quorate.model.Stat;

/// Formats a stat.
public final class StatText {
    private StatText() {}

    /// As ZooKeeper's command line does, with dates in English and in the user's time zone.
    public static String forZkCli(Stat stat) {
        return String.join(
                System.lineSeparator(),
                "cZxid = " + Numbers.hex(stat.czxid()),
                "ctime = " + Numbers.time(stat.ctime()),
                "mZxid = " + Numbers.hex(stat.mzxid()),
                "mtime = " + Numbers.time(stat.mtime()),
                "pZxid = " + Numbers.hex(stat.pzxid()),
                "cversion = " + stat.cversion(),
                "dataVersion = " + stat.version(),
                "aclVersion = " + stat.aversion(),
                "ephemeralOwner = " + Numbers.hex(stat.ephemeralOwner()),
                "dataLength = " + stat.dataLength(),
                "numChildren = " + stat.numChildren());
    }

    /// For people: sizes, times with ages, versions, and the zxids under ZooKeeper's names.
    public static String of(String path, Stat stat, long nowMillis) {
        return String.join(
                System.lineSeparator(),
                path,
                "  data      " + (stat.dataLength() == 1 ? "1 byte" : "%,d bytes".formatted(stat.dataLength()))
                        + ", version " + stat.version(),
                "  children  " + stat.numChildren() + ", version " + stat.cversion(),
                "  ACL       version " + stat.aversion(),
                "  created   " + time(stat.ctime(), nowMillis) + "  czxid " + Numbers.hex(stat.czxid()),
                "  changed   " + time(stat.mtime(), nowMillis) + "  mzxid " + Numbers.hex(stat.mzxid()),
                "  owner     " + owner(stat.ephemeralOwner()),
                "  pzxid     " + Numbers.hex(stat.pzxid()) + ", the last creation or deletion of a child");
    }

    private static String time(long millis, long nowMillis) {
        return millis == 0 ? "with the ensemble" : TimeText.of(millis) + ", " + TimeText.ago(millis, nowMillis);
    }

    /// Servers do not show whether a znode is a container or has a TTL.
    private static String owner(long session) {
        return session == 0 ? "none" : "session " + Numbers.hex(session) + " (ephemeral)";
    }
}
