package org.apache.zookeeper.version;

import io.quorate.mains.JavaVersion;
import io.quorate.runtime.Version;

/// Prints the version in the format of `zkServer.sh version`.
public final class VersionInfoMain {
    private VersionInfoMain() {}

    public static void main(String[] arguments) {
        JavaVersion.require();
        System.out.println("Quorate, version " + Version.current().line().replace(", built on", ""));
    }
}
