package io.quorate.benchmark.ensemble;

import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The processes of a run, their port range and their directory. {@link #close} kills the processes and removes the
/// directory. It is thread-safe and idempotent, and no process can be started afterwards, so a shutdown hook can call
/// it at any time.
public final class ServerProcesses implements AutoCloseable {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private final Path directory;
    private final int firstPort;
    private final int lastPort;
    private final List<Process> processes = new ArrayList<>();
    private int directories;
    private volatile boolean closed;

    public ServerProcesses(Path directory, int firstPort, int lastPort) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.firstPort = firstPort;
        this.lastPort = lastPort;
    }

    /// A unique path, which does not exist yet.
    public synchronized Path newPath(String name) {
        directories++;
        return directory.resolve(name + "-" + directories);
    }

    int reservePort() throws IOException {
        return Ports.reserve(firstPort, lastPort);
    }

    /// Whether the run is shutting down, so that failures of servers are expected.
    public boolean closed() {
        return closed;
    }

    synchronized Process start(Command command, Path log) throws IOException {
        if (closed) {
            throw new IOException("cannot start a server: the benchmark is shutting down");
        }
        processes.add(command.startWithLog(log));
        return processes.getLast();
    }

    /// Kills a process and waits for its exit.
    synchronized void kill(Process process) {
        try {
            if (!process.destroyForcibly().waitFor(EXIT_TIMEOUT)) {
                System.err.println("Process " + process.pid() + " was killed but has not exited.");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        processes.remove(process);
    }

    /// Removes a directory that no process writes to any more. The data of a whole run might not fit on the disk.
    synchronized void discard(Path unused) {
        try (Stream<Path> files = Files.exists(unused) ? Files.walk(unused) : Stream.empty()) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("Cannot remove " + unused + ": " + e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        processes.forEach(Process::destroyForcibly);
        List.copyOf(processes).forEach(this::kill);
        discard(directory);
    }
}
