package io.quorate.test.server;

import java.util.ArrayDeque;

/// Delays tasks but keeps them in FIFO order, like a connection or a disk.
final class DelayLine {
    private record Delayed(long dueNanos, Runnable task) {}

    private final Timeline timeline;
    private final ArrayDeque<Delayed> waiting = new ArrayDeque<>();

    DelayLine(Timeline timeline) {
        this.timeline = timeline;
    }

    void after(long nanos, Runnable task) {
        if (nanos == 0 && waiting.isEmpty()) {
            task.run();
        } else {
            waiting.add(new Delayed(timeline.elapsedNanos() + nanos, task));
            timeline.scheduleDelay(nanos, () -> runUntil(timeline.elapsedNanos()));
        }
    }

    private void runUntil(long nanos) {
        while (!waiting.isEmpty() && waiting.element().dueNanos() <= nanos) {
            waiting.remove().task().run();
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Runs all waiting tasks immediately.
    void flush() {
        runUntil(Long.MAX_VALUE);
    }

    void discard() {
        waiting.clear();
    }
}
