package io.quorate.shell.format;

import io.quorate.model.Stat;

/// Formats a stat like ZooKeeper's command line, with dates in English and in the user's time zone.
public final class StatText {

    private StatText() {}

    public static String of(Stat stat) {
        return String.join(
                System.lineSeparator(),
                "cZxid = 0x" + Long.toHexString(stat.czxid()),
                "ctime = " + TimeText.asDate(stat.ctime()),
                "mZxid = 0x" + Long.toHexString(stat.mzxid()),
                "mtime = " + TimeText.asDate(stat.mtime()),
                "pZxid = 0x" + Long.toHexString(stat.pzxid()),
                "cversion = " + stat.cversion(),
                "dataVersion = " + stat.version(),
                "aclVersion = " + stat.aversion(),
                "ephemeralOwner = 0x" + Long.toHexString(stat.ephemeralOwner()),
                "dataLength = " + stat.dataLength(),
                "numChildren = " + stat.numChildren());
    }
}
