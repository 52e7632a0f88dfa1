package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Rejoin;
import io.quorate.replica.membership.Membership;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;

/// Keeps the member lists of two histories apart. A list's version is a zxid, so it means nothing in another history,
/// and the configuration files outlast the data.
public final class MemberLists {
    private final OwnHistory own;
    private final Answers answers;
    private final VotingRight right;
    private final Membership membership;
    private final long firstVersion;

    /// Whether the last leader was not told the version.
    private boolean isVersionWithheld;

    MemberLists(OwnHistory own, Answers answers, VotingRight right, Membership membership) {
        this.own = own;
        this.answers = answers;
        this.right = right;
        this.membership = membership;
        firstVersion = membership.config().version();
    }

    /// Whether this server sends its list without a version. ZooKeeper adopts any higher one.
    boolean hidesVersion() {
        return (membership.isReconfigurable() && !Membership.hasVersion(membership.config()))
                || (!(right.state() instanceof VotingState.Voting) && !own.isEmpty());
    }

    /// Takes the list in a notification if it is newer, and of this server's history.
    ///
    /// @return whether the active or the proposed list has changed
    public boolean adopt(ServerId from, ElectionNotification notification) {
        Answer self = own.answer();
        Answer sender = Answer.of(from, notification);
        if (self.hasHistory() && (sender == null || !sender.hasHistory() || sender.isForeignTo(self))) {
            return false;
        }
        EnsembleConfig theirs = self.hasHistory() ? null : membership.tryParse(notification.config());
        if (theirs != null && theirs.isQuorum(List.of(self.server()))) {
            return false; // it would serve an empty tree
        }
        if (notification.state() != ServerState.LOOKING && isLeftOver(from, notification, self)) {
            forgetVersionAbove(notification.config());
        }
        return membership.adoptNewerConfig(from, notification);
    }

    /// Whether this server's list is from data that is gone, and may keep it from following that leader. A list with
    /// the start of an epoch as its version is from a file or a recovery, and not from a reconfiguration.
    private boolean isLeftOver(ServerId from, ElectionNotification notification, Answer self) {
        boolean speaksForQuorum = notification.state() == ServerState.LEADING && answers.isQuorum(answers.sideOf(from));
        Zxid version = new Zxid(membership.config().version());
        if (!self.hasHistory()) {
            // A follower may still have an older list than its leader. This server would take the two in turn.
            return speaksForQuorum || (version.isEpochStart() && !answers.anyLeadsWith(membership.config()));
        }
        EnsembleConfig theirs = membership.tryParse(notification.config());
        boolean changesNothing =
                theirs != null && theirs.withVersion(version.value()).equals(membership.config());
        // Notifications may be outdated, so a list stays if this server's own data has reached its epoch.
        long leadersEpoch = notification.vote().peerEpoch();
        boolean isOrphan = version.value() == firstVersion
                && version.epoch() > Math.max(leadersEpoch, self.history().epoch());
        boolean isSkipped = version.isEpochStart() && (changesNothing || version.epoch() < leadersEpoch);
        return speaksForQuorum && (isOrphan || isSkipped);
    }

    /// A leader rejects a learner with a higher version than its own.
    public long versionForLeader() {
        isVersionWithheld =
                right.reason() != Rejoin.NONE || own.isEmpty() || own.lineage().isNew() || hidesVersion();
        return isVersionWithheld ? 0 : membership.config().version();
    }

    /// The list in NEWLEADER.
    public void onLeadersList(String text) {
        if (isVersionWithheld) {
            forgetVersionAbove(text);
        }
    }

    private void forgetVersionAbove(String text) {
        EnsembleConfig theirs = membership.isReconfigurable() ? membership.tryParse(text) : null;
        long version = membership.config().version();
        if (theirs != null && Membership.hasVersion(theirs) && theirs.version() < version) {
            membership.forgetVersion();
        }
    }
}
