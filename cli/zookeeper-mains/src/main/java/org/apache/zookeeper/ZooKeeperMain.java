package org.apache.zookeeper;

import io.quorate.shell.ShellMain;
import java.io.IOException;

/// The command line to the znodes, as `zkCli.sh` starts it.
public final class ZooKeeperMain {
    private ZooKeeperMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ShellMain.main(arguments);
    }
}
