package org.apache.zookeeper.server;

import io.quorate.runtime.QuorateMain;
import java.util.stream.Stream;

/// Prints the txns of a log file. ZooKeeper had it until 3.5, and older runbooks still name it.
public final class LogFormatter {
    private LogFormatter() {}

    public static void main(String[] arguments) {
        QuorateMain.main(Stream.concat(Stream.of("log"), Stream.of(arguments)).toArray(String[]::new));
    }
}
