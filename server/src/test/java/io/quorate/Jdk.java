package io.quorate;

import io.quorate.harness.Command;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs programs of the JDK that runs the tests.
public final class Jdk {
    public static final String CLASS_PATH = System.getProperty("java.class.path");

    private Jdk() {}

    public static Command tool(String name, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        // These programs are short, and the optimizing compiler would only take CPU time.
        command.addFirst((name.equals("java") ? "" : "-J") + "-XX:TieredStopAtLevel=1");
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", name).toString());
        return Command.of(command).in(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /// Runs `java` with the class path of the tests.
    public static Command java(String... arguments) {
        return tool("java", arguments).with("CLASSPATH", CLASS_PATH);
    }
}
