package io.quorate.test.server;

import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The servers' virtual clock and task scheduler. Tasks run in order, each at exactly its virtual time, however
/// busy the machine is. A lack of CPU time therefore never causes a timeout between servers.
///
/// | time | used for | omits |
/// | --- | --- | --- |
/// | {@link #nowNanos} | the servers' timeouts | {@link #jump} |
/// | {@link #wallMillis} | the times of znodes, TTLs | {@link #skipUntil} |
/// | {@link #elapsedNanos} | injected delays | nothing |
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

    /// By {@link #nowNanos}.
    private final PriorityQueue<ScheduledTask> timers = new PriorityQueue<>();

    /// By {@link #elapsedNanos}.
    private final PriorityQueue<ScheduledTask> delays = new PriorityQueue<>();

    private final long startMillis;
    private long nowNanos = INITIAL_NANOS;

    /// The time skipped by {@link #skipUntil}, which does not count as wall-clock time.
    private long skippedNanos = INITIAL_NANOS;

    private long jumpedNanos;
    private long scheduled;
    private boolean frozen;

    /// @param wallMillis the wall-clock time in milliseconds since 1970
    Timeline(long wallMillis) {
        startMillis = wallMillis;
    }

    long nowNanos() {
        return nowNanos;
    }

    long elapsedNanos() {
        return nowNanos + jumpedNanos;
    }

    long wallMillis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(elapsedNanos() - skippedNanos);
    }

    /// Schedules a task. Tasks with the same due time run in the order in which they were scheduled.
    void schedule(long nanos, Runnable task) {
        timers.add(new ScheduledTask(Math.max(nowNanos + nanos, nowNanos), scheduled++, task));
    }

    /// Like {@link #schedule}, but a {@link #jump} brings the task nearer.
    void scheduleDelay(long nanos, Runnable task) {
        delays.add(new ScheduledTask(elapsedNanos() + nanos, scheduled++, task));
    }

    /// Returns `Long.MAX_VALUE` if there is no delay.
    long nanosUntilNextDelayEnds() {
        return delays.isEmpty() ? Long.MAX_VALUE : delays.element().atNanos() - elapsedNanos();
    }

    private long nanosUntilNextTimer() {
        return timers.isEmpty() ? Long.MAX_VALUE : timers.element().atNanos() - nowNanos;
    }

    private long nanosUntilDue() {
        return Math.min(nanosUntilNextTimer(), nanosUntilNextDelayEnds());
    }

    /// Returns the real time until the next task is due, or `Long.MAX_VALUE` if no task becomes due by waiting.
    long nanosUntilNextTask() {
        long nanos = nanosUntilDue();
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
        while (nanosUntilDue() <= end - nowNanos) {
            runNextTask();
        }
        nowNanos = end;
    }

    /// Advances the wall clock and the delays, while the servers' timeouts stand still. Runs no task. A jump of
    /// the monotonic clock would look like a pause, and could end sessions and links.
    ///
    /// @param nanos at most {@link #nanosUntilNextDelayEnds}
    void jump(long nanos) {
        jumpedNanos += nanos;
    }

    /// Runs tasks, going from one due time to the next, until `done` is true. The wall clock does not advance.
    ///
    /// @return false if `done` did not become true within `maxNanos`
    boolean skipUntil(BooleanSupplier done, long maxNanos) {
        long end = nowNanos + maxNanos;
        while (!done.getAsBoolean()) {
            if (nanosUntilDue() > end - nowNanos) {
                return false;
            }
            long before = nowNanos;
            runNextTask();
            skippedNanos += nowNanos - before;
        }
        return true;
    }

    private void runNextTask() {
        int order = Long.compare(nanosUntilNextTimer(), nanosUntilNextDelayEnds());
        boolean isTimer =
                order == 0 ? timers.element().number() < delays.element().number() : order < 0;
        nowNanos += nanosUntilDue();
        (isTimer ? timers : delays).remove().task().run();
    }
}
