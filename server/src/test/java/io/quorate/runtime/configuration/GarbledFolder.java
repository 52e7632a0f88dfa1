package io.quorate.runtime.configuration;

import io.quorate.Jdk;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/// A subprocess that either creates the data directory of a UTF-8 configuration as ZooKeeper does, or locates
/// it as this server does. A subprocess is needed because a JVM's file name encoding is fixed at its start.
final class GarbledFolder {
    private static final String SNAPSHOT = "version-2/snapshot.0";

    private GarbledFolder() {}

    /// @return the output of the process
    static String in(String locale, String what, Path directory) {
        return Jdk.java("-Dstdout.encoding=US-ASCII", GarbledFolder.class.getName(), what, directory.toString())
                .with("LC_ALL", locale)
                .run()
                .succeeded();
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[1]);
        Path file = Files.writeString(directory.resolve("zoo.cfg"), "clientPort=0\ndataDir=" + directory + "/数据\n");
        if (arguments[0].equals("make")) {
            File snapshot = new File(ApacheConfig.ask(file, "getDataDir"), SNAPSHOT);
            System.out.println(snapshot.getParentFile().mkdirs() && snapshot.createNewFile() ? "made" : "not made");
            return;
        }
        try {
            Path data = ConfigReader.read(List.of(file.toString()), new Properties())
                    .directories()
                    .data();
            System.out.println(
                    Files.exists(data.resolve(SNAPSHOT))
                            ? "found"
                            : "new in " + ConfigText.escaped(data.getFileName().toString()));
        } catch (InvalidConfigException e) {
            System.out.println(e.getMessage());
        }
    }
}
