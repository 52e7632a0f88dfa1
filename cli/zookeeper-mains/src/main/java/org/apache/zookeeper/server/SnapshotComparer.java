package org.apache.zookeeper.server;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.QuorateMain;
import java.util.stream.Stream;

/// Prints the subtrees whose sizes differ between two snapshots.
public final class SnapshotComparer {
    private SnapshotComparer() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        QuorateMain.main(Stream.concat(Stream.of("compare", "--zookeeper-syntax"), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
