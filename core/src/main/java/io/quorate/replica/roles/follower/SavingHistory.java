package io.quorate.replica.roles.follower;

import io.quorate.model.Sentence;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.voting.VotingState;

/// Makes the leader's history durable, and then its epoch. Acknowledges NEWLEADER, and waits for UPTODATE.
final class SavingHistory extends LoggingPhase {
    private enum Awaited {
        HISTORY_SAVED,
        EPOCH_SAVED,
        VOTE_SAVED,
        UPTODATE
    }

    private final long epoch;

    /// The last zxid before NEWLEADER.
    private final Zxid initialHistory;

    private Awaited awaited = Awaited.HISTORY_SAVED;

    SavingHistory(ReceivingHistory previous) {
        super(previous);
        epoch = leaderInfo.newEpoch();
        initialHistory = history.lastLogged();
    }

    @Override
    public void advance() {
        if (awaited == Awaited.HISTORY_SAVED && history.isDurable(initialHistory)) {
            awaited = Awaited.EPOCH_SAVED;
            history.saveEpochs(Math.max(epoch, history.acceptedEpoch()), epoch);
        }
        if (awaited == Awaited.UPTODATE) {
            applyDurable();
        }
        if (awaited == Awaited.UPTODATE || mode == SyncMode.DIFF) {
            checkMemory();
        }
    }

    @Override
    public FollowerPhase onEvent(Event event) {
        if (event instanceof Event.EpochsSaved && awaited == Awaited.EPOCH_SAVED) {
            boolean isElector = context.standing().state() instanceof VotingState.Supporting;
            context.markSynchronized();
            if (isElector) {
                // The leader may have no quorum without this server, which a crash must not leave with its marker.
                awaited = Awaited.VOTE_SAVED;
                history.saveEpochs(history.acceptedEpoch(), history.currentEpoch());
            } else {
                acknowledgeNewLeader();
            }
        } else if (event instanceof Event.EpochsSaved && awaited == Awaited.VOTE_SAVED) {
            acknowledgeNewLeader();
        }
        return this;
    }

    private void acknowledgeNewLeader() {
        awaited = Awaited.UPTODATE;
        if (!stillNeedsSnapshot()) {
            context.clearSnapshotRequest();
        }
        if (forwarding.graceMillis() > 0 && !role.isObserver()) {
            context.expiries().packets().forEach(part -> link.send(new PeerMessage.FormerExpiries(part)));
        }
        // From now on the leader renews sessions, and the old table would not show it.
        context.expiries().clear();
        link.send(new PeerMessage.Ack(Zxid.startOf(epoch)));
    }

    private boolean stillNeedsSnapshot() {
        return deferredSnapshot.isDeferred() && mode != SyncMode.SNAP;
    }

    @Override
    public FollowerPhase onPacket(PeerMessage.FromLeader message) {
        if (!(message instanceof PeerMessage.UpToDate) || awaited != Awaited.UPTODATE) {
            return super.onPacket(message);
        }
        if (role.activateAnnounced(epoch, proposals.committed())) {
            link.fail(Sentence.of("the configuration has changed"));
            return this;
        }
        return new Replicating(this).enter(stillNeedsSnapshot());
    }
}
