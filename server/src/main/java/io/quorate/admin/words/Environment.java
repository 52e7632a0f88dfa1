package io.quorate.admin.words;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/// The output of `envi`. JVM arguments and other properties are omitted, because they may contain secrets.
public final class Environment {
    private static final List<String> PROPERTIES = List.of(
            "java.version",
            "java.vendor",
            "java.home",
            "java.class.path",
            "java.library.path",
            "java.io.tmpdir",
            "java.compiler",
            "os.name",
            "os.arch",
            "os.version",
            "user.name",
            "user.home",
            "user.dir");

    private Environment() {}

    public static List<String> lines(String version) {
        List<String> lines = new ArrayList<>();
        lines.add("zookeeper.version=" + version);
        lines.add("host.name=" + hostName());
        PROPERTIES.forEach(name -> lines.add(name + "=" + System.getProperty(name, "<NA>")));
        Runtime runtime = Runtime.getRuntime();
        // The prefix is `os` up to ZooKeeper 3.9, and `jvm` since 3.10.
        for (String prefix : List.of("os", "jvm")) {
            lines.add(prefix + ".memory.free=" + mebibytes(runtime.freeMemory()));
            lines.add(prefix + ".memory.max=" + mebibytes(runtime.maxMemory()));
            lines.add(prefix + ".memory.total=" + mebibytes(runtime.totalMemory()));
        }
        return lines;
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + "MB";
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            // The local host name does not always resolve.
            return "<NA>";
        }
    }
}
