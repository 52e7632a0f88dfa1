package io.quorate.zab.election;

import java.util.concurrent.TimeUnit;

/// Timing for a candidate that is a voter only in the proposed configuration. Servers that do not know that
/// configuration ignore it, while the others vote only for it. It therefore alternates between running and
/// withdrawing, and doubles the period each time.
final class Candidacy {
    private static final long MIN_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long periodNanos = MIN_PERIOD_NANOS;
    private long endsAtNanos = Long.MAX_VALUE;
    private long notBeforeNanos = Long.MIN_VALUE;

    void begin(long nowNanos) {
        endsAtNanos = nowNanos + periodNanos;
    }

    void end(long nowNanos) {
        endsAtNanos = Long.MAX_VALUE;
        notBeforeNanos = nowNanos + periodNanos;
        periodNanos = Math.min(2 * periodNanos, MAX_PERIOD_NANOS);
    }

    /// `Long.MAX_VALUE` while this server is not a candidate.
    long endsAtNanos() {
        return endsAtNanos;
    }

    /// The earliest start of the next candidacy.
    long notBeforeNanos() {
        return notBeforeNanos;
    }
}
