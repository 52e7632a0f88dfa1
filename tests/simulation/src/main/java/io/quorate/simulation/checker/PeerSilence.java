package io.quorate.simulation.checker;

/// How long one peer has sent nothing to a server. The server's own timeout adapts to the gaps between packets, and
/// skips its own pauses, so this class gives bounds for it.
final class PeerSilence {
    /// The time of one server, on its own clock.
    static final class Time {
        private long nowNanos;
        private long awakeNanos;
        private boolean diskWasIdle;
        private long pauseNanos;

        /// @param maxStepNanos the rest of a longer step is a pause of the process
        void advance(long toNanos, long maxStepNanos, boolean diskIsIdle) {
            if (diskWasIdle && diskIsIdle) {
                awakeNanos += Math.min(toNanos - nowNanos, maxStepNanos);
            }
            nowNanos = toNanos;
            diskWasIdle = diskIsIdle;
        }

        /// A silence may have ended an epoch, so the server may have learned of a pause this long.
        void allowPause(long nanos) {
            pauseNanos = nanos;
        }

        long nowNanos() {
            return nowNanos;
        }
    }

    /// Timeouts that may pass after the server's own, before it is late.
    private static final int SLACK_TIMEOUTS = 2;

    private final Time time;
    private final long timeoutNanos;
    private long heardAtNanos;
    private long heardAtAwakeNanos;
    private long longestGapNanos;

    PeerSilence(Time time, long timeoutNanos) {
        this.time = time;
        this.timeoutNanos = timeoutNanos;
        heardAtNanos = time.nowNanos;
        heardAtAwakeNanos = time.awakeNanos;
    }

    void onPacket() {
        longestGapNanos = Math.max(longestGapNanos, nanos());
        heardAtNanos = time.nowNanos;
        heardAtAwakeNanos = time.awakeNanos;
    }

    long nanos() {
        return time.nowNanos - heardAtNanos;
    }

    /// Whether the server may regard the peer as silent.
    boolean isLongEnough() {
        return nanos() >= timeoutNanos;
    }

    /// Whether the server must have noticed the silence.
    boolean isOverdue() {
        return time.awakeNanos - heardAtAwakeNanos
                > Math.max(timeoutNanos, 2 * Math.max(longestGapNanos, time.pauseNanos))
                        + SLACK_TIMEOUTS * timeoutNanos;
    }
}
