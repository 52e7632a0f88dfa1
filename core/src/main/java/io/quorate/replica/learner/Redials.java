package io.quorate.replica.learner;

import java.util.concurrent.TimeUnit;

/// Schedules new attempts to reach a leader that closed the link before its first packet. A TCP proxy accepts a
/// connection before it knows whether the leader listens yet, so the transport sees no refusal that it could retry.
public final class Redials {
    /// Together, the pauses are about as long as the transport's own retries.
    private static final int MAX_REDIALS = 8;

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private int count;
    private long dueAtNanos = Long.MAX_VALUE;

    public boolean isExhausted() {
        return count == MAX_REDIALS;
    }

    public void schedule(long nowNanos) {
        dueAtNanos = nowNanos + Math.min(MAX_PAUSE_NANOS, FIRST_PAUSE_NANOS << count++);
    }

    public void markDialed() {
        dueAtNanos = Long.MAX_VALUE;
    }

    /// `Long.MAX_VALUE` if no attempt is scheduled.
    public long dueAtNanos() {
        return dueAtNanos;
    }
}
