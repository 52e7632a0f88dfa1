package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import java.util.HashMap;
import java.util.Map;

/// Tracks, on a server's own clock, when it last heard from its leader or from each learner.
final class ContactTimes {
    private long tickedAtNanos = Long.MIN_VALUE;
    private long graceUntilNanos = Long.MIN_VALUE;
    private long awakeNanos;
    private long leaderContactNanos;
    private final Map<ServerId, Long> learnerContactNanos = new HashMap<>();

    /// Advances the time. After a pause, a server cannot tell whether its peers were silent. So neither the
    /// pause nor the following tick counts as a learner's silence.
    void ticked(long nowNanos, long tickNanos) {
        long passed = tickedAtNanos == Long.MIN_VALUE ? 0 : nowNanos - tickedAtNanos;
        if (passed > tickNanos) {
            graceUntilNanos = nowNanos + tickNanos;
        } else if (nowNanos >= graceUntilNanos) {
            awakeNanos += passed;
        }
        tickedAtNanos = nowNanos;
    }

    void onLeaderContact(long nowNanos) {
        leaderContactNanos = nowNanos;
    }

    long leaderContactNanos() {
        return leaderContactNanos;
    }

    void onLearnerContact(ServerId learner) {
        learnerContactNanos.put(learner, awakeNanos);
    }

    /// How long this server has received nothing from `learner`, not counting its own pauses.
    long silenceNanos(ServerId learner) {
        Long heard = learnerContactNanos.get(learner);
        return heard == null ? Long.MAX_VALUE : awakeNanos - heard;
    }

    void reset() {
        tickedAtNanos = Long.MIN_VALUE;
        graceUntilNanos = Long.MIN_VALUE;
        learnerContactNanos.clear();
    }
}
