package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.simulation.report.Violation;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tracks the leader and the initial history of each epoch, and the epochs that each server has accepted.
/// I-ONE-LEADER, I-EPOCH-PROMISE, I-EPOCH-FENCE, I-INITIAL-HISTORY, I-EPOCH-HISTORY, and I-NO-APPLY-AHEAD for
/// votes.
final class Epochs {
    /// The prospective leader of an epoch and its initial history.
    private record Beginning(ServerId leader, Past history) {}

    private final Map<Long, Beginning> beginnings = new HashMap<>();
    private final Map<Long, ServerId> established = new HashMap<>();

    int establishedCount() {
        return established.size();
    }

    // ---- leader

    /// Called when LEADERINFO is sent.
    void proposed(Subject leader, long epoch) {
        if (leader.shelf().acceptedEpoch() != epoch) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "server %s proposes epoch %s, but the acceptedEpoch on its disk is %s",
                    leader,
                    epoch,
                    leader.shelf().acceptedEpoch());
        }
    }

    /// Called before a server saves currentEpoch. A leader does that after a quorum has accepted its epoch.
    void claimed(Subject server, long epoch) {
        if (server.state() == ServerState.LEADING && epoch > server.shelf().currentEpoch()) {
            begin(server, epoch, server.shelf().ordered());
        }
    }

    /// Called when NEWLEADER is sent.
    void offered(Subject leader, Zxid zxid) {
        long epoch = zxid.epoch();
        if (leader.shelf().currentEpoch() != epoch) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "server %s sends NEWLEADER for epoch %s, but the currentEpoch on its disk is %s",
                    leader,
                    epoch,
                    leader.shelf().currentEpoch());
        }
        begin(leader, epoch, leader.shelf().ordered());
    }

    private void begin(Subject leader, long epoch, Past history) {
        Beginning beginning = beginnings.get(epoch);
        if (beginning == null) {
            beginnings.put(epoch, new Beginning(leader.id(), history));
        } else if (!beginning.leader().equals(leader.id())) {
            throw new Violation(
                    "I-ONE-LEADER",
                    "server %s has a quorum for epoch %s, which server %s had before",
                    leader,
                    epoch,
                    beginning.leader());
        } else if (!history.contains(beginning.history())) {
            throw new Violation(
                    "I-INITIAL-HISTORY",
                    "leader %s gives epoch %s the history %s, but it was %s before",
                    leader,
                    epoch,
                    history,
                    beginning.history());
        }
    }

    /// Called when a quorum has adopted the leader's history.
    ///
    /// @param history the leader's history before its first proposal
    void established(Subject leader, Past history) {
        long epoch = leader.epoch();
        ServerId former = established.putIfAbsent(epoch, leader.id());
        if (former != null) {
            throw new Violation(
                    "I-ONE-LEADER",
                    "epoch %s was led by server %s, and is now led by server %s",
                    epoch,
                    former,
                    leader);
        }
        if (leader.shelf().acceptedEpoch() != epoch || leader.promised() >= epoch) {
            throw new Violation(
                    "I-EPOCH-FENCE",
                    "server %s leads epoch %s, but has sent ACKEPOCH for %s and has acceptedEpoch %s",
                    leader,
                    epoch,
                    leader.promised(),
                    leader.shelf().acceptedEpoch());
        }
        if (history.epoch() >= epoch) {
            throw new Violation(
                    "I-EPOCH-PROMISE", "server %s leads epoch %s with the history %s", leader, epoch, history);
        }
        begin(leader, epoch, history);
    }

    // ---- learner

    /// Called when FOLLOWERINFO is sent.
    void introduced(Subject learner, PeerMessage.LearnerInfo info) {
        if (info.acceptedEpoch() != learner.shelf().acceptedEpoch()) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "server %s reports acceptedEpoch %s, but its disk has %s",
                    learner,
                    info.acceptedEpoch(),
                    learner.shelf().acceptedEpoch());
        }
    }

    /// Called when ACKEPOCH is sent.
    ///
    /// @param epoch the epoch in LEADERINFO
    void promised(Subject learner, long epoch, PeerMessage.AckEpoch ack) {
        boolean counts = ack.currentEpoch().isPresent();
        if (epoch < learner.promised() || (counts && epoch == learner.promised())) {
            throw new Violation(
                    "I-EPOCH-FENCE",
                    "server %s accepts epoch %s, but has already accepted %s",
                    learner,
                    epoch,
                    learner.promised());
        }
        Shelf shelf = learner.shelf();
        if (shelf.acceptedEpoch() != epoch || (counts && ack.currentEpoch().getAsLong() != shelf.currentEpoch())) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "server %s accepts epoch %s with %s, but its disk has acceptedEpoch %s, currentEpoch %s",
                    learner,
                    epoch,
                    ack,
                    shelf.acceptedEpoch(),
                    shelf.currentEpoch());
        }
        boolean saysNothing = !counts && ack.lastZxid().equals(Zxid.ZERO);
        if (!saysNothing) {
            checkReported(learner, ack.lastZxid(), "ACKEPOCH");
        }
        learner.promised(epoch);
    }

    /// Called when the ACK of a proposal or of NEWLEADER is sent.
    void acknowledged(Subject learner, Zxid zxid, LearnerTalk talk) {
        if (zxid.epoch() < learner.promised() || talk.epoch() < learner.promised()) {
            throw new Violation(
                    "I-EPOCH-FENCE",
                    "server %s acknowledges %s to the leader of epoch %s, but has accepted epoch %s",
                    learner,
                    zxid,
                    talk.epoch(),
                    learner.promised());
        }
        if (zxid.isEpochStart()) {
            adopted(learner, zxid.epoch());
        } else {
            checkInEpoch(learner, "acknowledges " + zxid);
        }
    }

    private void adopted(Subject learner, long epoch) {
        checkInitialHistory(learner, epoch, "I-INITIAL-HISTORY");
        if (learner.shelf().currentEpoch() != epoch) {
            throw new Violation(
                    "I-INITIAL-HISTORY",
                    "server %s acknowledges NEWLEADER of epoch %s, but the current epoch on its disk is %s",
                    learner,
                    epoch,
                    learner.shelf().currentEpoch());
        }
        learner.mended();
    }

    private void checkInitialHistory(Subject learner, long epoch, String invariant) {
        Beginning beginning = beginnings.get(epoch);
        Past history = learner.shelf().history();
        if (beginning == null) {
            throw new Violation(invariant, "server %s adopts epoch %s, which has no leader", learner, epoch);
        }
        Past at = history;
        while (at.length() > beginning.history().length() && at.epoch() == epoch) {
            at = at.before();
        }
        if (at != beginning.history()) {
            throw new Violation(
                    invariant,
                    "server %s adopts epoch %s with %s on its disk, but the history of leader %s was %s",
                    learner,
                    epoch,
                    history,
                    beginning.leader(),
                    beginning.history());
        }
    }

    // ---- disks

    /// Called when new epochs are durable on a server's disk.
    void saved(Subject server, long formerAccepted, long formerCurrent) {
        long accepted = server.shelf().acceptedEpoch();
        long current = server.shelf().currentEpoch();
        if (accepted < formerAccepted || current < formerCurrent || current > accepted) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "the epochs on the disk of server %s go from accepted %s, current %s to accepted %s, current %s",
                    server,
                    formerAccepted,
                    formerCurrent,
                    accepted,
                    current);
        }
        if (current > formerCurrent) {
            checkInitialHistory(server, current, "I-EPOCH-HISTORY");
        }
    }

    /// A server that votes or acknowledges txns must have no txns from an epoch above its currentEpoch.
    private void checkInEpoch(Subject server, String how) {
        long reached = server.shelf().history().epoch();
        if (reached > server.shelf().currentEpoch()) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "server %s %s with the history %s, but the current epoch on its disk is %s",
                    server,
                    how,
                    server.shelf().history(),
                    server.shelf().currentEpoch());
        }
    }

    // ---- elections

    void voted(Subject server, ElectionNotification notification) {
        Vote vote = notification.vote();
        boolean ofItself =
                notification.state() == ServerState.LOOKING && vote.leader().equals(server.id());
        if (!ofItself || vote.zxid().equals(Zxid.UNKNOWN)) {
            return;
        }
        checkReported(server, vote.zxid(), "a vote");
        checkInEpoch(server, "votes for itself");
        if (vote.peerEpoch() != server.shelf().currentEpoch()) {
            throw new Violation(
                    "I-EPOCH-PROMISE",
                    "server %s votes for itself with epoch %s, but the current epoch on its disk is %s",
                    server,
                    vote.peerEpoch(),
                    server.shelf().currentEpoch());
        }
    }

    private static void checkReported(Subject server, Zxid zxid, String where) {
        Past history = server.shelf().history();
        if (!history.zxid().equals(zxid)) {
            throw new Violation(
                    "I-NO-APPLY-AHEAD",
                    "server %s reports in %s that its history ends at %s, but on its disk it ends at %s",
                    server,
                    where,
                    zxid,
                    history);
        }
    }

    /// The established leader of `epoch`; null if there was none.
    @Nullable
    ServerId leaderOf(long epoch) {
        return established.get(epoch);
    }
}
