package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.simulation.report.Guarantee;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/// Tracks the leader and the initial history of each epoch, and the epochs that each server has accepted.
/// I-ONE-LEADER, I-EPOCH-PROMISE, I-EPOCH-FENCE, I-INITIAL-HISTORY, I-EPOCH-HISTORY, and I-NO-APPLY-AHEAD for
/// votes.
final class EpochChecker {
    /// The prospective leader of an epoch and its initial history.
    private record EpochStart(ServerId leader, TxnHistory history) {}

    private final Map<Long, EpochStart> starts = new HashMap<>();
    private final Map<Long, ServerId> established = new HashMap<>();

    int establishedCount() {
        return established.size();
    }

    boolean hasEstablishedAfter(long epoch) {
        return established.keySet().stream().anyMatch(later -> later > epoch);
    }

    boolean isEstablished(long epoch) {
        return established.containsKey(epoch);
    }

    /// After a majority has lost data, an epoch that was never established and that no disk knows may begin again.
    void onRollCall(Collection<TrackedServer> servers) {
        starts.keySet()
                .removeIf(epoch -> !isEstablished(epoch)
                        && servers.stream().allMatch(server -> server.disk.acceptedEpoch() < epoch));
    }

    // ---- leader

    /// Called when LEADERINFO is sent.
    void proposed(TrackedServer leader, long epoch) {
        if (leader.disk.acceptedEpoch() != epoch) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s proposes epoch %s, but the acceptedEpoch on its disk is %s",
                    leader, epoch, leader.disk.acceptedEpoch());
        }
    }

    /// Called before a server saves currentEpoch. A leader does that after a quorum has accepted its epoch.
    void onSaveCurrentEpoch(TrackedServer server, long epoch) {
        if (server.state == ServerState.LEADING && epoch > server.disk.currentEpoch()) {
            begin(server, epoch, server.disk.pendingHistory());
        }
    }

    /// Called when NEWLEADER is sent.
    void onNewLeader(TrackedServer leader, Zxid zxid) {
        long epoch = zxid.epoch();
        if (leader.disk.currentEpoch() != epoch) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s sends NEWLEADER for epoch %s, but the currentEpoch on its disk is %s",
                    leader, epoch, leader.disk.currentEpoch());
        }
        begin(leader, epoch, leader.disk.pendingHistory());
    }

    private void begin(TrackedServer leader, long epoch, TxnHistory history) {
        EpochStart start = starts.get(epoch);
        if (start == null) {
            starts.put(epoch, new EpochStart(leader.id(), history));
        } else if (!start.leader().equals(leader.id())) {
            throw Guarantee.I_ONE_LEADER.violation(
                    "server %s has a quorum for epoch %s, which server %s had before", leader, epoch, start.leader());
        } else if (!history.contains(start.history())) {
            throw Guarantee.I_INITIAL_HISTORY.violation(
                    "leader %s gives epoch %s the history %s, but it was %s before",
                    leader, epoch, history, start.history());
        }
    }

    /// Called when a quorum has adopted the leader's history.
    ///
    /// @param history the leader's history before its first proposal
    void established(TrackedServer leader, TxnHistory history) {
        long epoch = leader.epoch();
        ServerId former = established.putIfAbsent(epoch, leader.id());
        if (former != null) {
            throw Guarantee.I_ONE_LEADER.violation(
                    "epoch %s was led by server %s, and is now led by server %s", epoch, former, leader);
        }
        if (leader.disk.acceptedEpoch() != epoch || leader.acknowledgedEpoch >= epoch) {
            throw Guarantee.I_EPOCH_FENCE.violation(
                    "server %s leads epoch %s, but has sent ACKEPOCH for %s and has acceptedEpoch %s",
                    leader, epoch, leader.acknowledgedEpoch, leader.disk.acceptedEpoch());
        }
        if (history.epoch() >= epoch) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s leads epoch %s with the history %s", leader, epoch, history);
        }
        begin(leader, epoch, history);
    }

    // ---- learner

    /// Called when FOLLOWERINFO is sent.
    void onLearnerInfo(TrackedServer learner, PeerMessage.LearnerInfo info) {
        if (info.acceptedEpoch() != learner.disk.acceptedEpoch()) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s reports acceptedEpoch %s, but its disk has %s",
                    learner, info.acceptedEpoch(), learner.disk.acceptedEpoch());
        }
    }

    /// Called when ACKEPOCH is sent.
    ///
    /// @param epoch the epoch in LEADERINFO
    void onAckEpoch(TrackedServer learner, long epoch, PeerMessage.AckEpoch ack) {
        boolean counts = ack.currentEpoch().isPresent();
        if (epoch < learner.acknowledgedEpoch || (counts && epoch == learner.acknowledgedEpoch)) {
            throw Guarantee.I_EPOCH_FENCE.violation(
                    "server %s accepts epoch %s, but has already accepted %s",
                    learner, epoch, learner.acknowledgedEpoch);
        }
        DiskChecker disk = learner.disk;
        if (disk.acceptedEpoch() != epoch || (counts && ack.currentEpoch().getAsLong() != disk.currentEpoch())) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s accepts epoch %s with %s, but its disk has acceptedEpoch %s, currentEpoch %s",
                    learner, epoch, ack, disk.acceptedEpoch(), disk.currentEpoch());
        }
        boolean reportsNoHistory =
                !counts && (ack.lastZxid().equals(Zxid.ZERO) || ack.lastZxid().equals(Zxid.startOf(epoch + 1)));
        if (!reportsNoHistory) {
            checkReported(learner, ack.lastZxid(), "ACKEPOCH");
        }
        learner.acknowledgedEpoch = epoch;
    }

    /// Called when the ACK of a proposal or of NEWLEADER is sent.
    void acknowledged(TrackedServer learner, Zxid zxid, LearnerLinkChecker linkChecker) {
        if (zxid.epoch() < learner.acknowledgedEpoch || linkChecker.epoch() < learner.acknowledgedEpoch) {
            throw Guarantee.I_EPOCH_FENCE.violation(
                    "server %s acknowledges %s to the leader of epoch %s, but has accepted epoch %s",
                    learner, zxid, linkChecker.epoch(), learner.acknowledgedEpoch);
        }
        if (zxid.isEpochStart()) {
            adopted(learner, zxid.epoch());
        } else {
            checkInEpoch(learner, "acknowledges " + zxid);
        }
    }

    private void adopted(TrackedServer learner, long epoch) {
        checkInitialHistory(learner, epoch, Guarantee.I_INITIAL_HISTORY);
        if (learner.disk.currentEpoch() != epoch) {
            throw Guarantee.I_INITIAL_HISTORY.violation(
                    "server %s acknowledges NEWLEADER of epoch %s, but the current epoch on its disk is %s",
                    learner, epoch, learner.disk.currentEpoch());
        }
        learner.markRepaired();
    }

    private void checkInitialHistory(TrackedServer learner, long epoch, Guarantee invariant) {
        EpochStart start = starts.get(epoch);
        TxnHistory history = learner.disk.history();
        if (start == null) {
            throw invariant.violation("server %s adopts epoch %s, which has no leader", learner, epoch);
        }
        TxnHistory at = history;
        while (at.length > start.history().length && at.epoch() == epoch) {
            at = at.previous();
        }
        if (at != start.history()) {
            throw invariant.violation(
                    "server %s adopts epoch %s with %s on its disk, but the history of leader %s was %s",
                    learner, epoch, history, start.leader(), start.history());
        }
    }

    // ---- disks

    /// Called when new epochs are durable on a server's disk.
    void saved(TrackedServer server, long formerAccepted, long formerCurrent) {
        long accepted = server.disk.acceptedEpoch();
        long current = server.disk.currentEpoch();
        if (accepted < formerAccepted || current < formerCurrent || current > accepted) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "the epochs on the disk of server %s go from accepted %s, current %s to accepted %s, current %s",
                    server, formerAccepted, formerCurrent, accepted, current);
        }
        if (current > formerCurrent) {
            checkInitialHistory(server, current, Guarantee.I_EPOCH_HISTORY);
        }
    }

    /// A server that votes or acknowledges txns must have no txns from an epoch above its currentEpoch.
    private void checkInEpoch(TrackedServer server, String how) {
        long reached = server.disk.history().epoch();
        if (reached > server.disk.currentEpoch()) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s %s with the history %s, but the current epoch on its disk is %s",
                    server, how, server.disk.history(), server.disk.currentEpoch());
        }
    }

    // ---- elections

    void voted(TrackedServer server, ElectionNotification notification) {
        Vote vote = notification.vote();
        boolean ofItself =
                notification.state() == ServerState.LOOKING && vote.leader().equals(server.id());
        if (!ofItself || vote.zxid().equals(Zxid.UNKNOWN)) {
            return;
        }
        checkReported(server, vote.zxid(), "a vote");
        checkInEpoch(server, "votes for itself");
        if (vote.peerEpoch() != server.disk.currentEpoch()) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s votes for itself with epoch %s, but the current epoch on its disk is %s",
                    server, vote.peerEpoch(), server.disk.currentEpoch());
        }
    }

    private static void checkReported(TrackedServer server, Zxid zxid, String where) {
        TxnHistory history = server.disk.history();
        if (!history.zxid().equals(zxid)) {
            throw Guarantee.I_NO_APPLY_AHEAD.violation(
                    "server %s reports in %s that its history ends at %s, but on its disk it ends at %s",
                    server, where, zxid, history);
        }
    }
}
