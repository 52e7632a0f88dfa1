package org.apache.zookeeper.server;

import org.apache.zookeeper.server.persistence.TxnLogToolkit;

/// Prints the txns of a log file. ZooKeeper had it until 3.5, and older runbooks still name it.
public final class LogFormatter {
    private LogFormatter() {}

    public static void main(String[] arguments) {
        TxnLogToolkit.main(arguments);
    }
}
