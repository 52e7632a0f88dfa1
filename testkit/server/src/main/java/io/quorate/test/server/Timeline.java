package io.quorate.test.server;

import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The servers' virtual clock and task scheduler. Tasks run in order, each at exactly its virtual time, however
/// busy the machine is. A lack of CPU time therefore never causes a timeout between servers.
final class Timeline {
    /// The initial value of the clock. It is arbitrary, so the servers must not rely on 0.
    private static final long INITIAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record ScheduledTask(long atNanos, long number, Runnable task) implements Comparable<ScheduledTask> {
        @Override
        public int compareTo(ScheduledTask other) {
            int order = Long.compare(atNanos, other.atNanos);
            return order == 0 ? Long.compare(number, other.number) : order;
        }
    }

    private final PriorityQueue<ScheduledTask> queue = new PriorityQueue<>();
    private final long startMillis;
    private long nowNanos = INITIAL_NANOS;

    /// The time skipped by {@link #skipUntil}, which does not count as wall-clock time.
    private long skippedNanos = INITIAL_NANOS;

    private long scheduled;
    private boolean frozen;

    /// @param wallMillis the wall-clock time in milliseconds since 1970
    Timeline(long wallMillis) {
        startMillis = wallMillis;
    }

    long nowNanos() {
        return nowNanos;
    }

    long wallMillis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(nowNanos - skippedNanos);
    }

    /// Schedules a task. Tasks with the same due time run in the order in which they were scheduled.
    void schedule(long nanos, Runnable task) {
        queue.add(new ScheduledTask(Math.max(nowNanos + nanos, nowNanos), scheduled++, task));
    }

    /// Returns the real time until the next task is due, or `Long.MAX_VALUE` if no task becomes due by waiting.
    long nanosUntilNextTask() {
        ScheduledTask next = queue.peek();
        long nanos = next == null ? Long.MAX_VALUE : next.atNanos() - nowNanos;
        return nanos > 0 && frozen ? Long.MAX_VALUE : nanos;
    }

    /// A frozen clock does not follow real time.
    void freeze(boolean freeze) {
        frozen = freeze;
    }

    /// Advances the clock by the real time that has elapsed, unless the clock is frozen.
    void followRealTime(long nanos) {
        advance(frozen ? 0 : nanos);
    }

    /// Advances the clock and runs all tasks that become due.
    void advance(long nanos) {
        long end = nowNanos + nanos;
        while (!queue.isEmpty() && queue.element().atNanos() <= end) {
            runNextTask();
        }
        nowNanos = end;
    }

    /// Runs tasks, jumping from one due time to the next, until `done` is true. The wall clock does not advance.
    ///
    /// @return false if `done` did not become true within `maxNanos`
    boolean skipUntil(BooleanSupplier done, long maxNanos) {
        long end = nowNanos + maxNanos;
        while (!done.getAsBoolean()) {
            if (queue.isEmpty() || queue.element().atNanos() > end) {
                return false;
            }
            long before = nowNanos;
            runNextTask();
            skippedNanos += nowNanos - before;
        }
        return true;
    }

    private void runNextTask() {
        ScheduledTask due = queue.remove();
        nowNanos = due.atNanos();
        due.task().run();
    }
}
