package io.quorate.replica.roles.follower;

import io.quorate.model.Sentence;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Event;
import io.quorate.replica.voting.Joining;
import java.util.OptionalLong;

/// Accepts the new epoch, which is a promise to ignore older leaders. Sends ACKEPOCH when that is durable, and waits
/// for DIFF, TRUNC or SNAP.
final class AcceptingEpoch extends FollowerPhase {
    final PeerMessage.LeaderInfo leaderInfo;
    final DeferredSnapshot deferredSnapshot;
    private boolean isAcknowledged;
    private boolean hidesTxns;

    AcceptingEpoch(Connecting previous, PeerMessage.LeaderInfo leaderInfo) {
        super(previous);
        this.leaderInfo = leaderInfo;
        boolean defers =
                context.needsSnapshot() && context.isNeededForQuorum() && !role.isObserver() && !needsSnapshotAtOnce();
        deferredSnapshot = new DeferredSnapshot(context.settings(), context.membership(), context.clock(), defers);
    }

    @Override
    public String name() {
        return "discovery";
    }

    FollowerPhase enter() {
        link.onLeaderInfo(leaderInfo.capabilities());
        Joining joining = context.standing().joining();
        joining.onAdmitted(leaderInfo);
        long epoch = leaderInfo.newEpoch();
        if (joining.joinsAsEmpty()) {
            joining.discardHistory(leaderInfo);
        } else if (epoch == history.acceptedEpoch()) {
            acknowledgeEpoch(OptionalLong.empty());
        } else {
            history.saveEpochs(epoch, history.currentEpoch());
        }
        return this;
    }

    @Override
    public FollowerPhase onEvent(Event event) {
        if (event instanceof Event.EpochsSaved && !isAcknowledged) {
            acknowledgeEpoch(OptionalLong.of(history.currentEpoch()));
        }
        return this;
    }

    /// @param currentEpoch empty if the epoch was accepted before, so that the promise must not count again
    private void acknowledgeEpoch(OptionalLong currentEpoch) {
        isAcknowledged = true;
        boolean isUnproven = context.standing().joining().isUnproven(leaderInfo);
        PeerMessage.AckEpoch request = context.standing()
                .rollbacks()
                .snapshotRequest(currentEpoch, isUnproven && leaderInfo.lineage() == null);
        if (request != null && isLeaderInEpochZero()) {
            hidesTxns = history.lastLogged().isAfter(Zxid.ZERO);
            link.send(new PeerMessage.AckEpoch(Zxid.ZERO, request.currentEpoch()));
        } else if (request != null) {
            link.send(request);
        } else if (needsSnapshotAtOnce()) {
            link.send(new PeerMessage.AckEpoch(history.lastLogged(), currentEpoch, SnapshotPart.NONE, true));
        } else if (deferredSnapshot.mayReportHistory(context.needsSnapshot(), currentEpoch.isPresent())) {
            link.send(new PeerMessage.AckEpoch(history.lastLogged(), currentEpoch, SnapshotPart.NONE, isUnproven));
        } else {
            hidesTxns = history.lastLogged().isAfter(Zxid.ZERO);
            // A leader without txns would take an empty history for its own. No leader has a later epoch.
            boolean mayBeEmpty =
                    role.knowsLeader() && context.election().vote().zxid().equals(Zxid.ZERO);
            Zxid reported = hidesTxns && mayBeEmpty ? Zxid.startOf(history.acceptedEpoch() + 1) : Zxid.ZERO;
            link.send(new PeerMessage.AckEpoch(reported, OptionalLong.empty()));
        }
    }

    /// A follower that deferred its snapshot would be told to truncate again. Other leaders lack such a request.
    private boolean needsSnapshotAtOnce() {
        return context.cannotTruncate() && context.isNeededForQuorum() && leaderInfo.lineage() != null;
    }

    /// A former standalone ZooKeeper would reject the usual request for a snapshot as ahead of its own history.
    private boolean isLeaderInEpochZero() {
        Vote vote = context.election().vote();
        return leaderInfo.lineage() == null
                && role.knowsLeader()
                && vote.peerEpoch() == 0
                && (vote.zxid().isAfter(Zxid.ZERO) || history.lastLogged().equals(Zxid.ZERO));
    }

    @Override
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        if (!isAcknowledged) {
            return super.onPacket(message);
        }
        if (hidesTxns && message instanceof PeerMessage.Diff(Zxid end) && end.equals(Zxid.ZERO)) {
            link.fail(Sentence.of("needs a snapshot, but %s has no txns and sends none", role.master()));
            return this;
        }
        return switch (message) {
            case PeerMessage.Diff ignored -> startSync(SyncMode.DIFF);
            case PeerMessage.Snap ignored -> makeRoomForTree() ? startSync(SyncMode.SNAP) : this;
            case PeerMessage.Trunc(Zxid end) -> new Truncating(startSync(SyncMode.TRUNC)).enter(end);
            default -> super.onPacket(message);
        };
    }

    private ReceivingHistory startSync(SyncMode mode) {
        context.outbox().emit(role.entered("synchronization - " + mode.text()));
        context.standing().joining().onSynchronizing(leaderInfo);
        return new ReceivingHistory(this, mode);
    }

    @Override
    public boolean mayBeRejected() {
        return true;
    }

    /// If this server withheld its history and no epoch was established, the quorum needs it next time.
    @Override
    public void leave() {
        context.setNeededForQuorum(deferredSnapshot.hasWithheldHistory());
    }
}
