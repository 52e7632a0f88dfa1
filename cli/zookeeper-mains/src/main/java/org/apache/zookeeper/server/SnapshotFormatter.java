package org.apache.zookeeper.server;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.QuorateMain;
import java.util.stream.Stream;

/// Prints the content of a snapshot.
public final class SnapshotFormatter {
    private SnapshotFormatter() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        QuorateMain.main(Stream.concat(Stream.of("snapshot", "--zookeeper-syntax"), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
