package org.apache.zookeeper.server.persistence;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.QuorateMain;
import java.util.stream.Stream;

/// Prints the txns of a log file, or recovers them from a damaged file.
public final class TxnLogToolkit {
    private TxnLogToolkit() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        QuorateMain.main(Stream.concat(Stream.of("log", "--zookeeper-syntax"), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
