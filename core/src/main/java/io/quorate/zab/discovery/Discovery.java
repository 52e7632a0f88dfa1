package io.quorate.zab.discovery;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/// The leader's side of discovery (Zab phase 1). It chooses an epoch that is higher than the accepted epochs of a
/// quorum, then collects a quorum's promise to ignore older leaders.
public final class Discovery {
    private final EnsembleConfig config;
    private final long leaderEpoch;
    private final Zxid leaderZxid;
    private final Set<ServerId> reported = new TreeSet<>();
    private final Set<ServerId> acknowledged = new TreeSet<>();
    private long epoch;
    private boolean epochChosen;

    /// The leader counts towards both quorums from the start.
    ///
    /// @param acceptedEpoch the highest accepted epoch that the leader knows of, its own or another member's
    /// @param currentEpoch the epoch of the leader's history
    /// @param lastZxid the last zxid of the leader's history
    public Discovery(EnsembleConfig config, ServerId self, long acceptedEpoch, long currentEpoch, Zxid lastZxid) {
        this.config = config;
        leaderEpoch = currentEpoch;
        leaderZxid = lastZxid;
        epoch = acceptedEpoch + 1;
        reported.add(self);
        acknowledged.add(self);
        epochChosen = config.isQuorum(reported);
    }

    /// Records the accepted epoch from a learner's FOLLOWERINFO or OBSERVERINFO.
    public void onLearnerInfo(ServerId learner, boolean observer, long acceptedEpoch) {
        if (epochChosen) {
            return;
        }
        epoch = Math.max(epoch, acceptedEpoch + 1);
        if (!observer) {
            reported.add(learner);
            epochChosen = config.isQuorum(reported);
        }
    }

    /// Whether a quorum has reported its accepted epochs. The new epoch is then final.
    public boolean isEpochChosen() {
        return epochChosen;
    }

    public long epoch() {
        return epoch;
    }

    /// Counts a learner's ACKEPOCH if it is a new promise of a follower.
    ///
    /// @return false if the learner's history is more recent than the leader's, so that it must be rejected
    public boolean onAckEpoch(ServerId learner, boolean observer, Zxid lastZxid, OptionalLong currentEpoch) {
        if (hasQuorum() || currentEpoch.isEmpty() || lastZxid.equals(Zxid.UNKNOWN)) {
            return true;
        }
        long learnerEpoch = currentEpoch.getAsLong();
        if (learnerEpoch > leaderEpoch || (learnerEpoch == leaderEpoch && lastZxid.isAfter(leaderZxid))) {
            return false;
        }
        if (!observer) {
            acknowledged.add(learner);
        }
        return true;
    }

    /// Whether the new epoch rests on a report or a promise of `learner`.
    public boolean reliesOn(ServerId learner) {
        return reported.contains(learner) || acknowledged.contains(learner);
    }

    /// Whether a quorum has accepted the new epoch.
    public boolean hasQuorum() {
        return config.isQuorum(acknowledged);
    }
}
