package org.apache.zookeeper.server;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.ServerMain;

/// A standalone server: `ZooKeeperServerMain <zoo.cfg>`, or `<port> <dataDir> [tickTime] [maxClientCnxns]`.
public final class ZooKeeperServerMain {
    private ZooKeeperServerMain() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        ServerMain.main(arguments);
    }
}
