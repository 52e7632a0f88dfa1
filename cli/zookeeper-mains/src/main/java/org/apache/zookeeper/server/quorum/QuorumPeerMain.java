package org.apache.zookeeper.server.quorum;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.ServerMain;

/// A server, of an ensemble or alone: `QuorumPeerMain <zoo.cfg>`, or `<port> <dataDir> [tickTime] [maxClientCnxns]`.
///
/// The scripts start servers by this name, which `jps` and `pgrep -f` look for.
public final class QuorumPeerMain {
    private QuorumPeerMain() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        ServerMain.main(arguments);
    }
}
