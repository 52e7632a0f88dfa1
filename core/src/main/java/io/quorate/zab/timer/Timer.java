package io.quorate.zab.timer;

/// A named deadline in monotonic nanoseconds. It fires nothing: its owner asks for a tick at {@link #atNanos}, and
/// then tests {@link #isDue}. A timer that only suppresses something while it {@link #isRunning runs} needs no tick.
public final class Timer {
    /// As a time or a length: the timer is never due.
    public static final long NEVER = Long.MAX_VALUE;

    private final Timeout name;
    private long atNanos = NEVER;

    public Timer(Timeout name) {
        this.name = name;
    }

    /// Starts or restarts the timer.
    public void start(long nowNanos, long lengthNanos) {
        atNanos = lengthNanos == NEVER ? NEVER : nowNanos + lengthNanos;
    }

    /// Makes the timer due at `nanos`, unless it is due earlier.
    public void dueBy(long nanos) {
        atNanos = Math.min(atNanos, nanos);
    }

    public void stop() {
        atNanos = NEVER;
    }

    public boolean isStopped() {
        return atNanos == NEVER;
    }

    /// Whether the timer is started and not due yet.
    public boolean isRunning(long nowNanos) {
        return atNanos != NEVER && nowNanos < atNanos;
    }

    /// A timer stays due until it is restarted or stopped.
    public boolean isDue(long nowNanos) {
        return nowNanos >= atNanos;
    }

    /// `nanos`, or the end of this timer if it is started and that is later.
    public long postpone(long nanos) {
        return isStopped() ? nanos : Math.max(atNanos, nanos);
    }

    public long atNanos() {
        return atNanos;
    }

    @Override
    public String toString() {
        return isStopped() ? name + " stopped" : name + " at " + atNanos;
    }
}
