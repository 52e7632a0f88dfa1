package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.simulation.report.Guarantee;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Detects servers that exchange election notifications in an endless loop. I-LIVENESS.
final class NotificationRateChecker {
    /// A normal election needs a few dozen notifications.
    private static final int MAX_PER_TICK = 500;

    private static final class Window {
        private long sinceNanos = Long.MIN_VALUE;
        private int count;
    }

    private record Pair(ServerId from, ServerId to) {}

    // Never iterated, so hash order cannot affect a run.
    private final Map<Pair, Window> windows = new HashMap<>();
    private final long tickNanos;

    NotificationRateChecker(int tickMillis) {
        tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
    }

    void onNotification(TrackedServer from, ServerId to) {
        Window window = windows.computeIfAbsent(new Pair(from.id(), to), _ -> new Window());
        if (window.count == 0 || from.nowNanos - window.sinceNanos > tickNanos || from.nowNanos < window.sinceNanos) {
            window.sinceNanos = from.nowNanos;
            window.count = 0;
        }
        if (++window.count > MAX_PER_TICK) {
            throw Guarantee.I_LIVENESS.violation(
                    "server %s has sent server %s its vote %s times in one tick", from, to, window.count);
        }
    }
}
