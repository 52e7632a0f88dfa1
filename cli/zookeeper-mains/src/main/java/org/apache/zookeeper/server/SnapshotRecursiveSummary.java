package org.apache.zookeeper.server;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.QuorateMain;

/// Prints the size of each subtree in a snapshot.
public final class SnapshotRecursiveSummary {
    private SnapshotRecursiveSummary() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        if (arguments.length != 3) {
            System.err.println("USAGE: SnapshotRecursiveSummary <snapshot_file> <starting_node> <max_depth>");
            System.exit(2);
        }
        QuorateMain.main(new String[] {"snapshot", "--below", arguments[1], "--depth", arguments[2], arguments[0]});
    }
}
