package io.quorate.systems;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The processes of a system. Like systemd, this restarts a process that exits. Each writes to `NAME.log`.
final class Daemons {
    /// The driver's own options. One of them marks the processes that the test kills at its end.
    static final List<String> JVM_OPTIONS = ManagementFactory.getRuntimeMXBean().getInputArguments();

    private final Map<String, Process> running = new HashMap<>();
    private int exits;

    /// @param arguments JVM options, a main class of the driver's class path, and its arguments
    static ProcessBuilder java(String... arguments) {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    /// Runs a tool to its end.
    static void run(ProcessBuilder command) throws InterruptedException {
        Driver.require(launch("tools", command).waitFor() == 0, "a tool has failed; see tools.log");
    }

    synchronized void start(String name, ProcessBuilder command) {
        Process process = launch(name, command);
        running.put(name, process);
        var unused = process.onExit().thenRun(() -> restart(name, process, command));
    }

    private synchronized void restart(String name, Process exited, ProcessBuilder command) {
        if (running.remove(name, exited)) {
            System.err.println(name + " has exited with code " + exited.exitValue());
            exits++;
            start(name, command);
        }
    }

    synchronized void stop(String name) throws InterruptedException {
        Process process = Objects.requireNonNull(running.remove(name));
        process.destroy();
        process.waitFor();
    }

    /// How many processes have exited by themselves.
    synchronized int exits() {
        return exits;
    }

    private static Process launch(String name, ProcessBuilder command) {
        try {
            return command.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(name + ".log")))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
