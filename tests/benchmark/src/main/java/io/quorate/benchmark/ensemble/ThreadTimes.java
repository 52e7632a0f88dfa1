package io.quorate.benchmark.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The CPU time of one server of Quorate by kind of thread, as Linux counts it. Threads that have ended are missing.
///
/// @param replicaNanos the replica's event loop; 0 if it serves clients too
/// @param clientLoopsNanos the event loops for clients
/// @param otherNanos the disk threads, the collector and the rest, but not the JIT compilers: their work ends
public record ThreadTimes(long replicaNanos, long clientLoopsNanos, long otherNanos) {
    static final ThreadTimes NONE = new ThreadTimes(0, 0, 0);

    private static final String COMPILER = " Compiler";

    /// {@link #NONE} on systems other than Linux.
    static ThreadTimes of(ProcessHandle process) throws IOException {
        return Files.isDirectory(tasks(process)) ? read(tasks(process)) : NONE;
    }

    private static Path tasks(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()), "task");
    }

    /// @param tasks has a directory for each thread
    static ThreadTimes read(Path tasks) throws IOException {
        ThreadTimes sum = NONE;
        for (Path thread : list(tasks)) {
            try {
                sum = sum.plus(name(thread), nanos(thread));
            } catch (IOException _) {
                // The thread has ended.
            }
        }
        return sum;
    }

    /// The directories of the JIT compilers' threads.
    static List<Path> compilers(ProcessHandle process) throws IOException {
        var compilers = new ArrayList<Path>();
        for (Path thread : list(tasks(process))) {
            try {
                if (name(thread).contains(COMPILER)) {
                    compilers.add(thread);
                }
            } catch (IOException _) {
                // The thread has ended.
            }
        }
        return compilers;
    }

    private static List<Path> list(Path tasks) throws IOException {
        try (Stream<Path> listed = Files.list(tasks)) {
            return listed.toList();
        }
    }

    private static String name(Path thread) throws IOException {
        return Files.readString(thread.resolve("comm"));
    }

    static long nanos(Path thread) throws IOException {
        return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
    }

    private ThreadTimes plus(String thread, long nanos) {
        if (thread.startsWith("replica-")) {
            return new ThreadTimes(replicaNanos + nanos, clientLoopsNanos, otherNanos);
        }
        if (thread.startsWith("sockets-")) {
            return new ThreadTimes(replicaNanos, clientLoopsNanos + nanos, otherNanos);
        }
        return thread.contains(COMPILER) ? this : new ThreadTimes(replicaNanos, clientLoopsNanos, otherNanos + nanos);
    }

    /// A thread that has ended since `before` cannot make a time negative.
    ThreadTimes minus(ThreadTimes before) {
        return new ThreadTimes(
                replicaNanos - before.replicaNanos,
                clientLoopsNanos - before.clientLoopsNanos,
                Math.max(0, otherNanos - before.otherNanos));
    }
}
