package io.quorate.replica.state;

import java.util.concurrent.TimeUnit;

/// Measures how long a peer has sent nothing. The timeout adapts to distance and load: it is at least twice the
/// longest recent gap between two packets, within the limits of {@link LeaderTimeout}.
public final class Silence {
    /// A gap counts half after this time.
    private static final long HALF_LIFE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ListeningTime time;
    private final LeaderTimeout learned;
    private final long initialTimeoutNanos;
    private long lastPacketNanos;
    private long longestGapNanos;
    private long longestGapAtNanos;

    public Silence(ListeningTime time, LeaderTimeout learned, long initialTimeoutNanos) {
        this.learned = learned;
        this.time = time;
        this.initialTimeoutNanos = initialTimeoutNanos;
        lastPacketNanos = time.nanos();
    }

    public void onPacket() {
        long gapNanos = time.nanos() - lastPacketNanos;
        if (2 * gapNanos > minTimeoutNanos() && gapNanos > recentGapNanos()) {
            longestGapNanos = gapNanos;
            longestGapAtNanos = time.nanos();
        }
        restart();
    }

    /// Ends the silence without learning from it, as no packet was due.
    public void restart() {
        lastPacketNanos = time.nanos();
    }

    /// A reload can raise the timeout at once. It cannot go below the one that the rate of pings was chosen for.
    private long minTimeoutNanos() {
        return Math.max(initialTimeoutNanos, learned.configuredNanos());
    }

    private long recentGapNanos() {
        return longestGapNanos >> Math.min(Long.SIZE - 1, (time.nanos() - longestGapAtNanos) / HALF_LIFE_NANOS);
    }

    /// The time until the silence may exceed the timeout; not positive if it does.
    public long remainingNanos() {
        long silentNanos = time.nanos() - lastPacketNanos;
        long grownNanos = Math.max(2 * recentGapNanos(), learned.afterPauseNanos());
        // The limits take a scan of all sessions, so they are computed only when they matter.
        long remainingNanos = silentNanos < minTimeoutNanos() || silentNanos >= grownNanos
                ? minTimeoutNanos() - silentNanos
                : Math.min(grownNanos, learned.maxNanos()) - silentNanos;
        return remainingNanos > 0
                ? remainingNanos
                : Math.max(
                        remainingNanos, minTimeoutNanos() + learned.longSteps().maxNanos() - silentNanos);
    }

    public boolean isTooLong() {
        return remainingNanos() <= 0;
    }

    /// Whether the silence would be too long if the timeout had not grown.
    public boolean exceedsMinimum() {
        return time.nanos() - lastPacketNanos >= minTimeoutNanos();
    }

    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(time.nanos() - lastPacketNanos);
    }
}
