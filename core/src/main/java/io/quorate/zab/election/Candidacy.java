package io.quorate.zab.election;

import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.concurrent.TimeUnit;

/// Timing for a candidate that is a voter only in the proposed configuration. Servers that do not know that
/// configuration may ignore it, while the others vote only for it. It therefore alternates between running and
/// withdrawing, and doubles the period each time.
final class Candidacy {
    private static final long MIN_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long periodNanos = MIN_PERIOD_NANOS;
    private final Timer running = new Timer(Timeout.CANDIDACY);
    private final Timer pause = new Timer(Timeout.CANDIDACY_PAUSE);

    void begin(long nowNanos) {
        running.start(nowNanos, periodNanos);
    }

    void end(long nowNanos) {
        running.stop();
        pause.start(nowNanos, periodNanos);
        periodNanos = Math.min(2 * periodNanos, MAX_PERIOD_NANOS);
    }

    /// `Long.MAX_VALUE` while this server is not a candidate.
    long endsAtNanos() {
        return running.atNanos();
    }

    /// The earliest start of the next candidacy.
    long nextStartNanos(long nowNanos) {
        return pause.postpone(nowNanos);
    }
}
