package io.quorate.launch;

import io.quorate.command.CommandException;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A server in a process of its own, with the Java, class path and JVM options of this process.
final class ServerProcess {
    enum Lifecycle {
        NOT_STARTED,
        RUNNING,
        /// Stopped by the user.
        STOPPED,
        /// Ended by itself.
        DIED
    }

    private static final String MAIN = "io.quorate.runtime.ServerMain";

    private final LocalServer server;
    private LogFollower log;
    private @Nullable Process process;
    private Lifecycle life = Lifecycle.NOT_STARTED;

    ServerProcess(LocalServer server) {
        this.server = server;
        log = new LogFollower(server.log());
    }

    LocalServer server() {
        return server;
    }

    LogFollower log() {
        return log;
    }

    Lifecycle life() {
        return life;
    }

    boolean alive() {
        return process != null && process.isAlive();
    }

    void start() {
        try {
            // Keep the log of the previous run.
            if (Files.exists(server.log())) {
                Files.move(
                        server.log(), server.directory().resolve("server.log.1"), StandardCopyOption.REPLACE_EXISTING);
            }
            log = new LogFollower(server.log());
            process = new ProcessBuilder(command())
                    .directory(server.directory().toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    // Append, so that the log can be rotated by copying and truncating it.
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(server.log().toFile()))
                    .start();
            life = Lifecycle.RUNNING;
            Files.writeString(server.pid(), process.pid() + "\n");
        } catch (IOException e) {
            throw new CommandException("Cannot start server " + server.id() + ": " + e.getMessage() + ".");
        }
    }

    private List<String> command() {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!option.startsWith("-Dquorate.")) {
                command.add(option);
            }
        }
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(MAIN, server.config().toString()));
        return command;
    }

    /// Sends TERM, or KILL if `force`, and does not wait.
    void stop(boolean force) {
        if (life == Lifecycle.RUNNING) {
            life = Lifecycle.STOPPED;
        }
        if (process != null) {
            if (force) {
                process.destroyForcibly();
            } else {
                process.destroy();
            }
        }
    }

    /// Waits until the process has ended; false if it has not by then.
    boolean awaitEnd(long timeoutMillis) throws InterruptedException {
        return process == null || process.waitFor(Math.max(0, timeoutMillis), TimeUnit.MILLISECONDS);
    }

    /// The exit code of a process that has ended.
    int exitCode() {
        return process == null ? 0 : process.exitValue();
    }

    /// Records that the process has ended by itself.
    void markDied() {
        life = Lifecycle.DIED;
        removePid();
    }

    void removePid() {
        try {
            Files.deleteIfExists(server.pid());
        } catch (IOException e) {
            // The next start finds that no such process runs.
        }
    }

    /// A process of an earlier `up` that was killed before it could stop its servers.
    static Optional<ProcessHandle> findLeftOver(LocalServer server) {
        try {
            long pid = Long.parseLong(Files.readString(server.pid()).strip());
            // Another program may have this pid by now: check its command if the system shows it.
            return ProcessHandle.of(pid)
                    .filter(ProcessHandle::isAlive)
                    .filter(handle -> handle.info()
                            .commandLine()
                            .map(line -> line.contains(server.config().toString()))
                            .orElse(true));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
