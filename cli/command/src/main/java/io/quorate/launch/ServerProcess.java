package io.quorate.launch;

import io.quorate.command.CommandException;
import io.quorate.installation.ServerProcessFinder;
import io.quorate.launch.ServerStatus.State;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A server in a process of its own, with the Java, class path and JVM options of this process.
final class ServerProcess {
    private static final String MAIN = "io.quorate.runtime.ServerMain";

    /// The resolution of file times on FAT.
    private static final long FILE_TIME_MILLIS = 2000;

    private final LocalServer server;
    private final HoldReporter holds;
    private LogFollower log;
    private @Nullable Process process;

    /// The state to show if the server does not reply. It is `STARTING` for as long as the process should run.
    private State withoutReply = State.NOT_STARTED;

    ServerProcess(LocalServer server) {
        this.server = server;
        holds = new HoldReporter(server.id());
        log = new LogFollower(server.log());
    }

    LocalServer server() {
        return server;
    }

    LogFollower log() {
        return log;
    }

    boolean isStoppedByUser() {
        return withoutReply == State.STOPPED;
    }

    /// Whether the process has ended by itself, and {@link #markDied} has not recorded that yet.
    boolean hasJustDied() {
        return withoutReply == State.STARTING && !alive();
    }

    boolean alive() {
        return process != null && process.isAlive();
    }

    /// Blocks until the server replies or the request times out.
    ServerStatus askStatus() {
        if (hasJustDied()) {
            return ServerStatus.of(State.DOWN, "");
        }
        // A server that hands over before it stops takes a moment to end.
        if (withoutReply != State.STARTING) {
            return ServerStatus.of(withoutReply, "");
        }
        ServerStatus status = server.askStatus();
        return switch (status.state()) {
            case DOWN -> ServerStatus.of(withoutReply, "");
            case UNKNOWN -> status;
            // All servers have the version of this program.
            default -> status.withRemark("");
        };
    }

    /// A sentence, if the server has held clients since the last one.
    Optional<String> askHolds(ServerStatus status) {
        return holds.next(status, server::askMetrics);
    }

    void start() {
        try {
            // Keep the log of the previous run.
            if (Files.exists(server.log())) {
                Files.move(
                        server.log(), server.directory().resolve("server.log.1"), StandardCopyOption.REPLACE_EXISTING);
            }
            log = new LogFollower(server.log());
            process = new ProcessBuilder(command(server.config()))
                    .directory(server.directory().toFile())
                    .redirectInput(ProcessBuilder.Redirect.DISCARD.file())
                    .redirectErrorStream(true)
                    // Append, so that the log can be rotated by copying and truncating it.
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(server.log().toFile()))
                    .start();
            withoutReply = State.STARTING;
            holds.onStart();
            Files.writeString(server.pid(), process.pid() + "\n");
        } catch (IOException e) {
            throw new CommandException("Cannot start server " + server.id() + ": " + e.getMessage() + ".");
        }
    }

    static List<String> command(Path config) {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!option.startsWith("-Dquorate.")) {
                command.add(option);
            }
        }
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(MAIN, config.toString()));
        return command;
    }

    /// Sends TERM, or KILL if `force`, and does not wait.
    void stop(boolean force) {
        if (withoutReply == State.STARTING) {
            withoutReply = State.STOPPED;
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
        withoutReply = State.DOWN;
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
        return ServerProcessFinder.ofPidFile(server.pid())
                .filter(handle -> mayHaveWritten(handle, server.pid()))
                .filter(handle -> mayUse(server.config(), ServerProcessFinder.arguments(handle)));
    }

    /// The earlier `up` may have reached the directory through another link.
    ///
    /// @param arguments of a process; empty if they are unknown
    private static boolean mayUse(Path config, List<String> arguments) {
        try {
            return arguments.isEmpty() || Files.isSameFile(config, Path.of(arguments.getLast()));
        } catch (IOException | InvalidPathException ignored) {
            return false;
        }
    }

    /// Windows reuses pids soon, and shows no command lines. But a later process has started after the file was
    /// written.
    static boolean mayHaveWritten(ProcessHandle process, Path pidFile) {
        return process.info().commandLine().isPresent()
                || process.info()
                        .startInstant()
                        .filter(start ->
                                start.toEpochMilli() <= pidFile.toFile().lastModified() + FILE_TIME_MILLIS)
                        .isPresent();
    }
}
