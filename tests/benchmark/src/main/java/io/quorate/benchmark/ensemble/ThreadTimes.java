package io.quorate.benchmark.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The CPU time of one server of Quorate by kind of thread, as Linux counts it. Threads that have ended are missing.
///
/// @param replicaNanos the replica's event loop; 0 if it serves clients too
/// @param clientLoopsNanos the event loops for clients
/// @param otherNanos the disk threads, the collector and the rest, but not the JIT compilers: their work ends
public record ThreadTimes(long replicaNanos, long clientLoopsNanos, long otherNanos) {
    static final ThreadTimes NONE = new ThreadTimes(0, 0, 0);

    /// {@link #NONE} on systems other than Linux.
    static ThreadTimes of(ProcessHandle process) throws IOException {
        Path tasks = Path.of("/proc", Long.toString(process.pid()), "task");
        return Files.isDirectory(tasks) ? read(tasks) : NONE;
    }

    /// @param tasks has a directory for each thread
    static ThreadTimes read(Path tasks) throws IOException {
        List<Path> threads;
        try (Stream<Path> listed = Files.list(tasks)) {
            threads = listed.toList();
        }
        ThreadTimes sum = NONE;
        for (Path thread : threads) {
            try {
                String nanos = Files.readString(thread.resolve("schedstat")).split(" ", 2)[0];
                sum = sum.plus(Files.readString(thread.resolve("comm")), Long.parseLong(nanos));
            } catch (IOException _) {
                // The thread has ended.
            }
        }
        return sum;
    }

    private ThreadTimes plus(String thread, long nanos) {
        if (thread.startsWith("replica-")) {
            return new ThreadTimes(replicaNanos + nanos, clientLoopsNanos, otherNanos);
        }
        if (thread.startsWith("sockets-")) {
            return new ThreadTimes(replicaNanos, clientLoopsNanos + nanos, otherNanos);
        }
        return thread.contains(" Compiler")
                ? this
                : new ThreadTimes(replicaNanos, clientLoopsNanos, otherNanos + nanos);
    }

    /// A thread that has ended since `before` cannot make a time negative.
    ThreadTimes minus(ThreadTimes before) {
        return new ThreadTimes(
                replicaNanos - before.replicaNanos,
                clientLoopsNanos - before.clientLoopsNanos,
                Math.max(0, otherNanos - before.otherNanos));
    }
}
