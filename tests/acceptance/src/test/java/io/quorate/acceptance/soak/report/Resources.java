package io.quorate.acceptance.soak.report;

import io.quorate.acceptance.harness.Member;
import io.quorate.harness.JvmMonitor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/// Measures what one server process uses, from outside. Needs Linux.
public final class Resources implements AutoCloseable {
    private static final double KIB = 1024;

    private final Member server;
    private final Path proc;
    private final JvmMonitor jvm;
    private final Duration heapPeriod;
    private long nextHeapNanos = System.nanoTime();

    /// @param heapPeriod the least time between two readings of the live heap, each of which takes a full collection
    public Resources(Member server, Duration heapPeriod) throws IOException {
        this.server = server;
        this.heapPeriod = heapPeriod;
        proc = Path.of("/proc", Long.toString(server.process().pid()));
        jvm = JvmMonitor.of(server.process());
    }

    public Map<Gauge, Double> measure() throws IOException {
        var values = new EnumMap<Gauge, Double>(Gauge.class);
        values.put(Gauge.RESIDENT_MIB, status("VmRSS:") / KIB);
        values.put(Gauge.THREADS, status("Threads:"));
        try (Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
            values.put(Gauge.DESCRIPTORS, (double) descriptors.count());
        }
        values.put(Gauge.DISK_MIB, size(server.dataDirectory().toFile()) / KIB / KIB);
        if (System.nanoTime() - nextHeapNanos >= 0) {
            nextHeapNanos = System.nanoTime() + heapPeriod.toNanos();
            values.put(Gauge.LIVE_HEAP_MIB, jvm.liveBytes() / KIB / KIB);
        }
        return values;
    }

    private double status(String field) throws IOException {
        return Files.readAllLines(proc.resolve("status")).stream()
                .filter(line -> line.startsWith(field))
                .map(line -> Double.parseDouble(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() -> new IOException(proc + "/status has no " + field));
    }

    /// A file that the server deletes meanwhile counts as empty.
    private static long size(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(Resources::size).sum();
    }

    @Override
    public void close() {
        try {
            jvm.close();
        } catch (IOException _) {
            // The server has ended, which the soak reports.
        }
    }
}
