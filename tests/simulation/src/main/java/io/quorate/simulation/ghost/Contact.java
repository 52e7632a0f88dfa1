package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import java.util.HashMap;
import java.util.Map;

/// Tracks, on a server's own clock, when it last heard from its leader or from each learner, and how long it
/// has been waiting for its disk.
final class Contact {
    private long tickedAtNanos = Long.MIN_VALUE;
    private long patientUntilNanos = Long.MIN_VALUE;
    private long awakeNanos;
    private long leaderHeardAtNanos;
    private Zxid appended = Zxid.UNKNOWN;
    private boolean awaitsFlush;
    private long diskHeardAwakeNanos;
    private final Map<ServerId, Long> heardAwakeNanos = new HashMap<>();

    /// Advances the time. After a pause, a server cannot tell whether its peers were silent. So neither the
    /// pause nor the following tick counts as a learner's silence.
    void ticked(long nowNanos, long tickNanos) {
        long passed = tickedAtNanos == Long.MIN_VALUE ? 0 : nowNanos - tickedAtNanos;
        if (passed > tickNanos) {
            patientUntilNanos = nowNanos + tickNanos;
        } else if (nowNanos >= patientUntilNanos) {
            awakeNanos += passed;
        }
        tickedAtNanos = nowNanos;
    }

    void heardLeader(long nowNanos) {
        leaderHeardAtNanos = nowNanos;
    }

    long leaderHeardAtNanos() {
        return leaderHeardAtNanos;
    }

    void heardLearner(ServerId learner) {
        heardAwakeNanos.put(learner, awakeNanos);
    }

    /// How long this server has received nothing from `learner`, not counting its own pauses.
    long silenceNanos(ServerId learner) {
        Long heard = heardAwakeNanos.get(learner);
        return heard == null ? Long.MAX_VALUE : awakeNanos - heard;
    }

    void appended(Zxid zxid) {
        appended = zxid;
        if (!awaitsFlush) {
            awaitsFlush = true;
            diskHeardAwakeNanos = awakeNanos;
        }
    }

    void flushed(Zxid zxid) {
        awaitsFlush &= appended.isAfter(zxid);
        diskHeardAwakeNanos = awakeNanos;
    }

    /// How long a txn has been waiting without any flush completing.
    long diskSilenceNanos() {
        return awaitsFlush ? awakeNanos - diskHeardAwakeNanos : 0;
    }

    void forget() {
        awaitsFlush = false;
        tickedAtNanos = Long.MIN_VALUE;
        patientUntilNanos = Long.MIN_VALUE;
        heardAwakeNanos.clear();
    }
}
