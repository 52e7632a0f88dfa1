package org.apache.zookeeper.server;

import io.quorate.runtime.QuorateMain;
import java.util.stream.Stream;

/// Tells where two snapshots differ in size.
public final class SnapshotComparer {
    private SnapshotComparer() {}

    public static void main(String[] arguments) {
        QuorateMain.main(
                Stream.concat(Stream.of("compare"), Stream.of(arguments)).toArray(String[]::new));
    }
}
