package io.quorate.acceptance.soak.report;

import java.util.Locale;

/// A quantity that is measured after each step. Resources are those of the long-lived server.
public enum Gauge {
    LIVE_HEAP_MIB("Live heap, MiB", 4),
    /// The JIT compiler's code adds to it for a long time.
    RESIDENT_MIB("Resident memory, MiB", 32),
    /// A server has one for each client and peer that is connected at the moment.
    DESCRIPTORS("File descriptors", 10),
    THREADS("Threads", 5),
    /// Logs and snapshots come and go.
    DISK_MIB("Data directory, MiB", 24),
    ZNODES("Znodes"),
    WRITE_MEDIAN_MS("Writes after the step, median, ms"),
    WRITE_P99_MS("Writes after the step, 99th percentile, ms"),
    READ_MEDIAN_MS("Reads after the step, median, ms"),
    LONGEST_WRITE_MS("Longest write during the step, ms");

    final String title;

    /// By how much the trend may rise, however long the run is.
    final double allowance;

    Gauge(String title, double allowance) {
        this.title = title;
        this.allowance = allowance;
    }

    /// One that is reported and not judged.
    Gauge(String title) {
        this(title, Double.POSITIVE_INFINITY);
    }

    boolean isJudged() {
        return Double.isFinite(allowance);
    }

    String column() {
        return name().toLowerCase(Locale.ROOT);
    }
}
