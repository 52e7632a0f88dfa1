package org.apache.zookeeper;

import java.util.List;

/// Which version this is: `Version [--full | --short | --revision]`. The short one is that of ZooKeeper alone, for
/// scripts that compare it.
public final class Version {
    private Version() {}

    /// This and the next one are called by ZooKeeper's client, if a plug-in brings that along.
    public static String getVersion() {
        return io.quorate.runtime.Version.SPOKEN;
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
