package io.quorate.benchmark.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// What Linux counts about disks. On other systems all is 0.
final class Disk {
    private static final String WRITTEN = "write_bytes: ";
    private static final Path DISKS = Path.of("/proc/diskstats");

    /// Of a line of `diskstats`, counted from 0, since Linux 5.5.
    private static final int FLUSHES = 18;

    private Disk() {}

    /// What a process has made the system write. A page counts when it is first changed, however often that happens
    /// before it is written; so small flushes of the same page count once each.
    static long writtenBytes(ProcessHandle process) throws IOException {
        Path counters = Path.of("/proc", Long.toString(process.pid()), "io");
        if (!Files.exists(counters)) {
            return 0;
        }
        return Files.readAllLines(counters).stream()
                .filter(line -> line.startsWith(WRITTEN))
                .mapToLong(line -> Long.parseLong(line.substring(WRITTEN.length())))
                .sum();
    }

    /// Waits until the disks have all that the system still keeps for them: whoever comes next is not to pay for it.
    static void sync() throws IOException {
        try {
            new ProcessBuilder("sync").start().waitFor();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// How often a disk of this machine was told to make durable what it had taken, whoever asked for it: nothing
    /// counts this for a process.
    static long flushes() throws IOException {
        if (!Files.exists(DISKS)) {
            return 0;
        }
        return Files.readAllLines(DISKS).stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > FLUSHES)
                .mapToLong(fields -> Long.parseLong(fields[FLUSHES]))
                .sum();
    }
}
