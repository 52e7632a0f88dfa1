package io.quorate.benchmark.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The operating system's counters, summed over processes. Except for CPU time, they are 0 on systems other than Linux.
final class SystemCounters {
    /// The column of flushes in `/proc/diskstats`, counted from 0; since Linux 5.5.
    private static final int FLUSHES = 18;

    /// The columns of `/proc/PID/stat` after the command name, with the CPU time of children in hundredths of a second.
    private static final int CHILD_USER = 13;

    private static final int CHILD_SYSTEM = 14;

    private SystemCounters() {}

    /// User and system time, including exited threads and excluding child processes.
    ///
    /// @throws IOException if a process has exited
    static Duration cpuTime(List<ProcessHandle> processes) throws IOException {
        Duration sum = Duration.ZERO;
        for (ProcessHandle process : processes) {
            Optional<Duration> used = process.isAlive() ? process.info().totalCpuDuration() : Optional.empty();
            if (used.isEmpty()) {
                throw new IOException(
                        "process " + process.pid() + (process.isAlive() ? " reports no CPU time" : " has exited"));
            }
            sum = sum.plus(used.get());
        }
        return sum;
    }

    static Duration cpuTimeOfChildren(ProcessHandle process) throws IOException {
        Path file = Path.of("/proc", Long.toString(process.pid()), "stat");
        if (!Files.exists(file)) {
            return Duration.ZERO;
        }
        String line = Files.readString(file);
        String[] columns = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        return Duration.ofMillis(10 * (Long.parseLong(columns[CHILD_USER]) + Long.parseLong(columns[CHILD_SYSTEM])));
    }

    /// A page counts each time it becomes dirty, so small flushes of the same page count a whole page each.
    static long writtenBytes(List<ProcessHandle> processes) throws IOException {
        return sum(processes, "io", "write_bytes:");
    }

    /// RSS: a shared page counts for each process.
    static long residentBytes(List<ProcessHandle> processes) throws IOException {
        return 1024 * sum(processes, "status", "VmRSS:");
    }

    /// PSS: a shared page is divided among its processes.
    static long proportionalBytes(List<ProcessHandle> processes) throws IOException {
        return 1024 * sum(processes, "smaps_rollup", "Pss:");
    }

    /// The flushes of all disks of the machine. Linux does not count them per process.
    static long flushes() throws IOException {
        return rows(Path.of("/proc/diskstats"))
                .filter(fields -> fields.length > FLUSHES)
                .mapToLong(fields -> Long.parseLong(fields[FLUSHES]))
                .sum();
    }

    private static long sum(List<ProcessHandle> processes, String file, String key) throws IOException {
        long sum = 0;
        for (ProcessHandle process : processes) {
            sum += rows(Path.of("/proc", Long.toString(process.pid()), file))
                    .filter(fields -> fields[0].equals(key))
                    .mapToLong(fields -> Long.parseLong(fields[1]))
                    .sum();
        }
        return sum;
    }

    private static Stream<String[]> rows(Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.stream().map(line -> line.strip().split("\\s+"));
    }
}
