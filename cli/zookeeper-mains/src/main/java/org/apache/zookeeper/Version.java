package org.apache.zookeeper;

import io.quorate.mains.JavaVersion;

/// Prints the version: `Version [--full | --short | --revision]`. `--short` prints only the compatible ZooKeeper
/// version, for scripts that compare it.
public final class Version {
    private Version() {}

    /// ZooKeeper's client calls this method and the next, if a plug-in puts that client on the class path.
    public static String getVersion() {
        return io.quorate.runtime.Version.ZOOKEEPER_VERSION;
    }

    public static String getFullVersion() {
        return io.quorate.runtime.Version.current().line();
    }

    public static void main(String[] arguments) {
        JavaVersion.require();
        String full = getFullVersion();
        switch (arguments.length == 0 ? "--full" : String.join(" ", arguments)) {
            case "--full":
                System.out.println(full);
                break;
            case "--short":
                System.out.println(getVersion());
                break;
            case "--revision":
                System.out.println(full.substring(0, full.indexOf(',')));
                break;
            default:
                System.out.println("Usage:\tjava -cp ... org.apache.zookeeper.Version [--full | --short | --revision]");
                System.exit(1);
        }
    }
}
