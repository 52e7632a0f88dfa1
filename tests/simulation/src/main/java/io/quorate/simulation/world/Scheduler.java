package io.quorate.simulation.world;

import java.util.PriorityQueue;

/// Virtual time and its task queue. Tasks that are due at the same time run in the order in which they were
/// scheduled.
public final class Scheduler {
    private record Task(long atNanos, long order, Runnable task) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long nowNanos;
    private long scheduled;

    /// The time since the start of the run.
    public long nowNanos() {
        return nowNanos;
    }

    /// Schedules a task after a delay. With a delay of 0, it runs after all tasks that are already due.
    public void after(long delayNanos, Runnable task) {
        at(nowNanos + Math.max(0, delayNanos), task);
    }

    /// Schedules a task. A time in the past means now.
    public void at(long atNanos, Runnable task) {
        tasks.add(new Task(Math.max(nowNanos, atNanos), ++scheduled, task));
    }

    /// When the next task is due; `Long.MAX_VALUE` if there is none.
    public long nextNanos() {
        Task next = tasks.peek();
        return next == null ? Long.MAX_VALUE : next.atNanos();
    }

    /// Runs the next task.
    ///
    /// @return false if there is none
    public boolean step() {
        Task next = tasks.poll();
        if (next == null) {
            return false;
        }
        nowNanos = next.atNanos();
        next.task().run();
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
