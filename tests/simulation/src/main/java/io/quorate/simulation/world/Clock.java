package io.quorate.simulation.world;

/// A machine's two clocks: a monotonic clock that may drift, and a wall clock that may jump.
final class Clock {
    /// 2026-01-01, the start of every run.
    private static final long EPOCH_MILLIS = 1_767_225_600_000L;

    private static final long MILLION = 1_000_000L;

    private final Scheduler scheduler;
    private final long beganNanos;
    private long driftPpm;

    /// When the drift last changed, in simulation time and in local time.
    private long rateSinceNanos;

    private long localSinceNanos;
    private long wallOffsetMillis;

    /// @param beganNanos the value of the monotonic clock at the start of the run
    Clock(Scheduler scheduler, long beganNanos) {
        this.scheduler = scheduler;
        this.beganNanos = beganNanos;
        this.localSinceNanos = beganNanos;
    }

    /// @param ppm parts per million by which the clock is too fast
    void drift(long ppm) {
        localSinceNanos = localNanos();
        rateSinceNanos = scheduler.nowNanos();
        driftPpm = ppm;
    }

    void jump(long millis) {
        wallOffsetMillis += millis;
    }

    long localNanos() {
        long elapsed = scheduler.nowNanos() - rateSinceNanos;
        return localSinceNanos + elapsed + elapsed / MILLION * driftPpm;
    }

    long wallMillis() {
        return EPOCH_MILLIS + (localNanos() - beganNanos) / MILLION + wallOffsetMillis;
    }

    /// Converts local monotonic time to simulation time, rounding up slightly.
    long worldNanos(long localNanos) {
        long ahead = localNanos - localNanos();
        return scheduler.nowNanos() + ahead - ahead / MILLION * driftPpm + MILLION;
    }
}
