package io.quorate.test.server;

import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The servers' clock, and what is to happen when. Nothing is ever late by it: however long the machine was busy, all
/// happens in its order, each at its time. So no server misses another one for want of a processor.
final class Timeline {
    /// The clock does not begin at 0, which would be as good as any.
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Due(long atNanos, long number, Runnable work) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            int order = Long.compare(atNanos, other.atNanos);
            return order == 0 ? Long.compare(number, other.number) : order;
        }
    }

    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private final long beganMillis;
    private long nowNanos = FIRST_NANOS;

    /// What was skipped has not passed for the time of day.
    private long skippedNanos = FIRST_NANOS;

    private long scheduled;
    private boolean frozen;

    /// @param wallMillis the time of day, since 1970
    Timeline(long wallMillis) {
        beganMillis = wallMillis;
    }

    long nowNanos() {
        return nowNanos;
    }

    long wallMillis() {
        return beganMillis + TimeUnit.NANOSECONDS.toMillis(nowNanos - skippedNanos);
    }

    void in(long nanos, Runnable work) {
        at(nowNanos + nanos, work);
    }

    /// What is due at the same time happens in the order of these calls.
    void at(long nanos, Runnable work) {
        queue.add(new Due(Math.max(nanos, nowNanos), scheduled++, work));
    }

    /// How long nothing happens by itself; `Long.MAX_VALUE` if nothing ever does.
    long quietNanos() {
        Due next = queue.peek();
        long nanos = next == null ? Long.MAX_VALUE : next.atNanos() - nowNanos;
        return nanos > 0 && frozen ? Long.MAX_VALUE : nanos;
    }

    /// Whether time passes only where somebody lets it.
    void freeze(boolean wanted) {
        frozen = wanted;
    }

    /// So much time has passed for everybody else.
    void follow(long nanos) {
        pass(frozen ? 0 : nanos);
    }

    /// Lets time pass.
    void pass(long nanos) {
        long end = nowNanos + nanos;
        while (!queue.isEmpty() && queue.element().atNanos() <= end) {
            next();
        }
        nowNanos = end;
    }

    /// Jumps from one thing to the next until `done`, in no time for whoever looks at another clock.
    ///
    /// @return whether that was within `mostNanos`
    boolean skipUntil(BooleanSupplier done, long mostNanos) {
        long end = nowNanos + mostNanos;
        while (!done.getAsBoolean()) {
            if (queue.isEmpty() || queue.element().atNanos() > end) {
                return false;
            }
            long before = nowNanos;
            next();
            skippedNanos += nowNanos - before;
        }
        return true;
    }

    private void next() {
        Due due = queue.remove();
        nowNanos = due.atNanos();
        due.work().run();
    }
}
