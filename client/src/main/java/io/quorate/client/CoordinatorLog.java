package io.quorate.client;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The log of one coordinator, with a limited rate. Thread-safe, and safe under the runner's lock:
/// an appender may block, so another thread writes the lines.
final class CoordinatorLog {
    /// Each has its own limit, so that one cannot hide another.
    enum Topic {
        CONNECTION,
        /// Retries repeat these lines, so equal ones are written once per minute.
        FAILURE,
        LEASE
    }

    private static final int MAX_LINES_PER_MINUTE = 20;
    private static final int MAX_QUEUED_LINES = 256;

    private record Line(Level level, String text) {}

    private static final class Minute {
        final List<String> written = new ArrayList<>();
        long beginNanos = System.nanoTime();
        long omitted;
    }

    private final boolean enabled;
    private final Map<Topic, Minute> minutes = new EnumMap<>(Topic.class);
    private final Deque<Line> queue = new ArrayDeque<>();
    private boolean writing;

    CoordinatorLog(boolean enabled) {
        this.enabled = enabled;
    }

    void info(Topic topic, String text) {
        add(Level.INFO, topic, text);
    }

    void warn(Topic topic, String text) {
        add(Level.WARNING, topic, text);
    }

    private synchronized void add(Level level, Topic topic, String text) {
        if (!enabled) {
            return;
        }
        Minute minute = minutes.computeIfAbsent(topic, ignored -> new Minute());
        String suffix = "";
        if (System.nanoTime() - minute.beginNanos >= TimeUnit.MINUTES.toNanos(1)) {
            suffix = minute.omitted == 0 ? "" : " [earlier messages omitted: " + minute.omitted + "]";
            minute.beginNanos = System.nanoTime();
            minute.written.clear();
            minute.omitted = 0;
        }
        if (minute.written.size() == MAX_LINES_PER_MINUTE
                || queue.size() == MAX_QUEUED_LINES
                || (topic == Topic.FAILURE && minute.written.contains(text))) {
            minute.omitted++;
            return;
        }
        minute.written.add(text);
        queue.add(new Line(level, text + suffix));
        if (!writing) {
            try {
                Daemons.start("coordinator-log", this::write);
                writing = true;
            } catch (OutOfMemoryError ignored) {
                // There is no thread to be had. The line is written with the next one.
            }
        }
    }

    private void write() {
        for (Line line = next(); line != null; line = next()) {
            try {
                System.getLogger("io.quorate.client").log(line.level(), line.text());
            } catch (RuntimeException | Error e) {
                Daemons.report(e);
            }
        }
    }

    private synchronized @Nullable Line next() {
        writing = !queue.isEmpty();
        return queue.poll();
    }
}
