package io.quorate.zab.election;

import java.util.concurrent.TimeUnit;

/// Timing for a candidate that is a voter only in the proposed configuration. Servers that do not know that
/// configuration ignore it, while the others vote only for it. It therefore alternates between running and
/// withdrawing, and doubles the period each time.
final class Candidacy {
    private static final long FIRST_TURN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_TURN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long turnNanos = FIRST_TURN_NANOS;
    private long endsAtNanos = Long.MAX_VALUE;
    private long notBeforeNanos = Long.MIN_VALUE;

    void begin(long nowNanos) {
        endsAtNanos = nowNanos + turnNanos;
    }

    void end(long nowNanos) {
        endsAtNanos = Long.MAX_VALUE;
        notBeforeNanos = nowNanos + turnNanos;
        turnNanos = Math.min(2 * turnNanos, LONGEST_TURN_NANOS);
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
