package io.quorate.admin.metrics;

import io.quorate.admin.ServerStats;
import io.quorate.metrics.Distribution;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// Limits the quantiles for Prometheus to the last 60 to 70 seconds.
///
/// Requests only update histograms that cover the whole uptime. The window keeps earlier copies of them and
/// subtracts the oldest, so it adds no cost to a request. Thread-safe.
public final class QuantileWindow {
    /// How often {@link #advance} must be called.
    public static final Duration STEP = Duration.ofSeconds(10);

    private static final int STEPS = 6;

    private record Series(String name, String key) {}

    private final ServerStats stats;

    /// Oldest first. The initial baseline is empty.
    private final Deque<Map<Series, Distribution>> baselines = new ArrayDeque<>();

    private volatile boolean isUsed;

    public QuantileWindow(ServerStats stats) {
        this.stats = stats;
        baselines.add(Map.of());
    }

    /// Does nothing before the first scrape, as most servers never get one.
    public void advance() {
        if (!isUsed) {
            return;
        }
        Map<Series, Distribution> now = new HashMap<>();
        Monitor.summaries(stats, stats.connections())
                .forEach((name, series) -> series.forEach((key, value) -> {
                    if (value instanceof Summary summary
                            && summary.distribution().count() > 0) {
                        now.put(new Series(name, key), summary.distribution());
                    }
                }));
        synchronized (this) {
            baselines.addLast(now);
            if (baselines.size() > STEPS + 1) {
                baselines.removeFirst();
            }
        }
    }

    /// The part of `all` that was measured within the window.
    synchronized Distribution recent(String name, String key, Distribution all) {
        isUsed = true;
        Distribution baseline = baselines.getFirst().get(new Series(name, key));
        return baseline == null ? all : all.since(baseline);
    }
}
