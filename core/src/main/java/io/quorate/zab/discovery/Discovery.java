package io.quorate.zab.discovery;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.zab.quorum.Configurations;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/// The leader's side of discovery (Zab phase 1). It chooses an epoch that is higher than the accepted epochs of a
/// quorum, then collects a quorum's promise to ignore older leaders.
///
/// While a configuration is proposed, both steps need a quorum of it too. Its voters may have activated it and elected
/// a leader of their own. The old voters alone could give their outdated history that leader's epoch, or a higher one.
public final class Discovery {
    private final Configurations configurations;
    private final ServerId self;
    private final long leaderEpoch;
    private final Zxid leaderZxid;
    private final Set<ServerId> reported = new TreeSet<>();
    private final Set<ServerId> acknowledged = new TreeSet<>();

    /// The learners that have made a new promise and are not rejected. Some may have a longer history.
    private final Set<ServerId> promised = new TreeSet<>();

    /// The acknowledged servers whose histories end before the proposed configuration.
    private final Set<ServerId> withoutChange = new TreeSet<>();

    private long epoch;
    private boolean epochChosen;

    /// The leader counts towards both quorums from the start.
    ///
    /// @param acceptedEpoch the highest accepted epoch that the leader knows of, its own or another member's
    /// @param currentEpoch the epoch of the leader's history
    /// @param lastZxid the last zxid of the leader's history
    public Discovery(
            Configurations configurations, ServerId self, long acceptedEpoch, long currentEpoch, Zxid lastZxid) {
        this.configurations = configurations;
        this.self = self;
        leaderEpoch = currentEpoch;
        leaderZxid = lastZxid;
        epoch = acceptedEpoch + 1;
        reported.add(self);
        acknowledge(self, lastZxid);
        epochChosen = configurations.isQuorum(reported);
    }

    /// Records the accepted epoch from a learner's FOLLOWERINFO or OBSERVERINFO.
    public void onLearnerInfo(ServerId learner, boolean observer, long acceptedEpoch) {
        if (epochChosen) {
            return;
        }
        epoch = Math.max(epoch, acceptedEpoch + 1);
        if (!observer || becomesVoter(learner)) {
            reported.add(learner);
            epochChosen = configurations.isQuorum(reported);
        }
    }

    /// A promoted observer still connects as an observer until it has activated the proposed configuration.
    private boolean becomesVoter(ServerId learner) {
        return configurations.isVoter(learner) && !configurations.current().isVoter(learner);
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
        boolean asksForSnapshot = learnerEpoch == 0 && lastZxid.equals(Zxid.startOf(epoch + 1));
        boolean isLonger = learnerEpoch == leaderEpoch && lastZxid.isAfter(leaderZxid) && !asksForSnapshot;
        if (learnerEpoch > leaderEpoch || isLonger) {
            boolean hasActiveQuorum = configurations.current().isQuorum(acknowledged);
            if (hasActiveQuorum || becomesVoter(learner) || configurations.isIndispensable(self)) {
                promised.add(learner);
            }
            return hasActiveQuorum;
        }
        if (!observer || becomesVoter(learner)) {
            acknowledge(learner, lastZxid);
        }
        return true;
    }

    private void acknowledge(ServerId server, Zxid lastZxid) {
        acknowledged.add(server);
        promised.add(server);
        if (lastZxid.value() < configurations.lastSeen().version()) {
            withoutChange.add(server);
        }
    }

    /// Whether the new epoch rests on a report or a promise of `learner`.
    public boolean reliesOn(ServerId learner) {
        return reported.contains(learner) || promised.contains(learner);
    }

    /// Whether a quorum has accepted the new epoch.
    public boolean hasQuorum() {
        // Once the change is committed, its voters commit txns alone. So a longer history counts for their quorum only
        // if its further txns cannot have been committed.
        boolean mayTruncate = configurations.isGivenUpWithout(withoutChange) || configurations.isIndispensable(self);
        return configurations.current().isQuorum(acknowledged)
                && (!configurations.isChanging()
                        || configurations.lastSeen().isQuorum(mayTruncate ? promised : acknowledged));
    }
}
