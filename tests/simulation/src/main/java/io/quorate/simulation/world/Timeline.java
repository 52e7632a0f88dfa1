package io.quorate.simulation.world;

import java.util.PriorityQueue;

/// Virtual time and its task queue. Tasks that are due at the same time run in the order in which they were
/// scheduled.
public final class Timeline {
    private record Due(long atNanos, long order, Runnable what) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Due> dues = new PriorityQueue<>();
    private long nowNanos;
    private long scheduled;

    /// The time since the start of the run.
    public long nowNanos() {
        return nowNanos;
    }

    /// Schedules a task after a delay. With a delay of 0, it runs after all tasks that are already due.
    public void after(long delayNanos, Runnable what) {
        at(nowNanos + Math.max(0, delayNanos), what);
    }

    /// Schedules a task. A time in the past means now.
    public void at(long atNanos, Runnable what) {
        dues.add(new Due(Math.max(nowNanos, atNanos), ++scheduled, what));
    }

    /// When the next task is due; `Long.MAX_VALUE` if there is none.
    public long nextNanos() {
        Due next = dues.peek();
        return next == null ? Long.MAX_VALUE : next.atNanos();
    }

    /// Runs the next task.
    ///
    /// @return false if there is none
    public boolean step() {
        Due next = dues.poll();
        if (next == null) {
            return false;
        }
        nowNanos = next.atNanos();
        next.what().run();
        return true;
    }

    /// Runs all tasks that are due until `nanos`, and advances the time to `nanos`.
    public void runUntil(long nanos) {
        while (nextNanos() <= nanos) {
            step();
        }
        nowNanos = Math.max(nowNanos, nanos);
    }
}
