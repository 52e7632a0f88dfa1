package org.apache.zookeeper;

import java.util.List;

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
        String full = getFullVersion();
        switch (arguments.length == 0 ? "--full" : String.join(" ", List.of(arguments))) {
            case "--full" -> System.out.println(full);
            case "--short" -> System.out.println(getVersion());
            case "--revision" -> System.out.println(full.substring(0, full.indexOf(',')));
            default -> {
                System.out.println("Usage:\tjava -cp ... org.apache.zookeeper.Version [--full | --short | --revision]");
                System.exit(1);
            }
        }
    }
}
