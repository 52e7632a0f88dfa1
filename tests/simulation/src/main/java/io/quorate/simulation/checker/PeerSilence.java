package io.quorate.simulation.checker;

import java.util.ArrayDeque;
import java.util.Collections;

/// How long one peer has sent nothing to a server. The server's own timeout adapts to the gaps between packets, and
/// skips its own pauses, so this class gives bounds for it.
final class PeerSilence {
    /// The time of one server, on its own clock.
    static final class Time {
        private long nowNanos;
        private long awakeNanos;
        private boolean diskWasIdle;
        private long pauseNanos;

        /// The latest times between the request for a write, or the last completion, and a completion.
        private final ArrayDeque<Long> flushesNanos = new ArrayDeque<>(Collections.nCopies(4, 0L));

        private boolean awaitsDisk;
        private long busySinceNanos;
        private long slowFlushNanos;
        private long broadcastAtNanos = Long.MIN_VALUE;
        private boolean isChanging;

        /// The server may have learned how long a change of leader takes, up to `maxNanos`.
        void setBroadcasting(boolean isBroadcasting, long maxNanos) {
            if (isBroadcasting && isChanging && broadcastAtNanos != Long.MIN_VALUE) {
                pauseNanos = Math.max(pauseNanos, Math.min(nowNanos - broadcastAtNanos, maxNanos));
            }
            isChanging = !isBroadcasting;
            broadcastAtNanos = isBroadcasting ? nowNanos : broadcastAtNanos;
        }

        /// The wait lasts until the server has seen the completion, although the disk may be done earlier.
        void onDiskBusy() {
            busySinceNanos = awaitsDisk ? busySinceNanos : nowNanos;
            awaitsDisk = true;
        }

        /// Only a disk that is slow four times in a row excuses a longer timeout.
        void onDiskCompletion(boolean isLast) {
            awaitsDisk = !isLast;
            flushesNanos.removeFirst();
            flushesNanos.add(nowNanos - busySinceNanos);
            busySinceNanos = nowNanos;
            slowFlushNanos = Math.max(slowFlushNanos, Collections.min(flushesNanos));
        }

        private long expectedDelayNanos() {
            return Math.max(pauseNanos, FLUSHES_PER_CHANGE * slowFlushNanos);
        }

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

    private static final int FLUSHES_PER_CHANGE = 24;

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
                > Math.max(timeoutNanos, 2 * Math.max(longestGapNanos, time.expectedDelayNanos()))
                        + SLACK_TIMEOUTS * timeoutNanos;
    }
}
