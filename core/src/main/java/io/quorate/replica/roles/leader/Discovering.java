package io.quorate.replica.roles.leader;

import io.quorate.model.Sentence;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.history.History;
import io.quorate.replica.synchronization.Learner;
import io.quorate.zab.discovery.Discovery;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;

/// Agrees on a new epoch with a quorum. It is durable as this server's accepted epoch before LEADERINFO is sent, and as
/// its current epoch before any learner is synchronized.
final class Discovering extends Establishing {
    private enum Awaited {
        FOLLOWERINFO_OF_QUORUM,
        ACCEPTED_EPOCH_SAVED,
        ACKEPOCH_OF_QUORUM,
        CURRENT_EPOCH_SAVED
    }

    private final History history;
    private final Discovery discovery;
    private final Timer contact = new Timer(Timeout.QUORUM_CONTACT);
    private Awaited awaited = Awaited.FOLLOWERINFO_OF_QUORUM;

    Discovering(LeaderParts leadership, long patienceNanos, boolean isSuccessor) {
        super(leadership, patienceNanos, isSuccessor);
        history = context.history();
        discovery = leadership.discovery;
        contact.start(clock.nowNanos(), patienceNanos);
    }

    @Override
    public String name() {
        return "discovery";
    }

    @Override
    public void enter() {
        restartStepLimit();
        acceptEpochIfChosen();
    }

    @Override
    void onAdmitted(Learner learner, PeerMessage.LearnerInfo info) {
        if (awaited == Awaited.FOLLOWERINFO_OF_QUORUM) {
            acceptEpochIfChosen();
        } else if (awaited != Awaited.ACCEPTED_EPOCH_SAVED) {
            super.onAdmitted(learner, info);
        }
    }

    private void acceptEpochIfChosen() {
        if (discovery.isEpochChosen()) {
            contact.stop();
            await(Awaited.ACCEPTED_EPOCH_SAVED);
            history.saveEpochs(Math.max(discovery.epoch(), history.acceptedEpoch()), history.currentEpoch());
            context.standing().beforeLeading(discovery.epoch());
        }
    }

    @Override
    void onEpochsSaved() {
        if (awaited == Awaited.ACCEPTED_EPOCH_SAVED) {
            await(Awaited.ACKEPOCH_OF_QUORUM);
            leadership.learners.inStage(Learner.Stage.INFO_RECEIVED).forEach(leadership.handshakes::sendLeaderInfo);
            adoptEpochIfAccepted();
        } else if (awaited == Awaited.CURRENT_EPOCH_SAVED) {
            leadership.transitionTo(new Synchronizing(this));
        }
    }

    @Override
    void onEpochAccepted(Learner learner) {
        adoptEpochIfAccepted();
    }

    private void adoptEpochIfAccepted() {
        if (awaited == Awaited.ACKEPOCH_OF_QUORUM && discovery.hasQuorum()) {
            await(Awaited.CURRENT_EPOCH_SAVED);
            history.saveEpochs(history.acceptedEpoch(), discovery.epoch());
        }
    }

    private void await(Awaited next) {
        awaited = next;
        restartStepLimit();
    }

    @Override
    void onTick() {
        if (contact.isDue(clock.nowNanos())) {
            leadership.stepDownFor(Sentence.of("no quorum of followers connected in time"));
        }
        super.onTick();
    }

    @Override
    public long wakeAtNanos() {
        return Math.min(contact.atNanos(), super.wakeAtNanos());
    }
}
