package io.quorate.benchmark.ensemble;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The memory of processes, as Linux tells it; 0 on other systems.
final class Memory {
    private Memory() {}

    static long residentBytes(ProcessHandle process) throws IOException {
        return read(process, "status", "VmRSS:");
    }

    /// A page that several processes have mapped counts for each with its share.
    static long proportionalBytes(ProcessHandle process) throws IOException {
        return read(process, "smaps_rollup", "Pss:");
    }

    private static long read(ProcessHandle process, String name, String key) throws IOException {
        Path file = Path.of("/proc", Long.toString(process.pid()), name);
        if (!Files.exists(file)) {
            return 0;
        }
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(key))
                .mapToLong(line -> 1024
                        * Long.parseLong(
                                line.substring(key.length()).replace("kB", "").strip()))
                .sum();
    }
}
