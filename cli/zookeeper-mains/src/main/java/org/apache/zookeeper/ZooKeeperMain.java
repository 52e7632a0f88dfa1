package org.apache.zookeeper;

import io.quorate.mains.JavaVersion;
import io.quorate.shell.ShellMain;
import java.io.IOException;

/// The interactive shell, as started by `zkCli.sh`.
public final class ZooKeeperMain {
    private ZooKeeperMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        JavaVersion.require();
        ShellMain.main(arguments);
    }
}
