package org.apache.zookeeper.server;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.QuorateMain;

/// Deletes old snapshots and txn logs. Typically run by cron.
public final class PurgeTxnLog {
    private static final String USAGE = "Usage: PurgeTxnLog dataLogDir [snapDir] -n count\n"
            + "\tdataLogDir -- path to the txn log directory\n"
            + "\tsnapDir -- path to the snapshot directory\n"
            + "\tcount -- the number of old snaps/logs you want to keep, value should be greater than or equal to 3";

    private PurgeTxnLog() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        int last = arguments.length - 1;
        if ((last != 2 && last != 3) || !arguments[last - 1].equals("-n")) {
            System.out.println(USAGE);
            System.exit(1);
        }
        // The first directory holds the log, and also the snapshots if there is no second directory.
        QuorateMain.main(
                new String[] {"cleanup", "--log", arguments[0], "--data", arguments[last - 2], "-n", arguments[last]});
    }
}
