package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;

/// Checks the message order on a learner's link to its leader. I-MSG.
final class LearnerLinkChecker {
    private enum Stage {
        CONNECTED,
        /// LEADERINFO received.
        LEADER_INFO_RECEIVED,
        /// ACKEPOCH sent.
        EPOCH_ACKNOWLEDGED,
        /// DIFF, TRUNC or SNAP received.
        SYNCHRONIZING,
        /// NEWLEADER received.
        NEW_LEADER_RECEIVED,
        /// NEWLEADER acknowledged.
        NEW_LEADER_ACKNOWLEDGED,
        /// UPTODATE received.
        ACTIVE
    }

    private static final int MAX_REDIALS = 20;

    private final TrackedServer learner;
    private final LinkId link;
    private final ServerId leader;
    private final ProposalChecker proposals;
    private final Counters counters;
    private Stage stage = Stage.CONNECTED;
    private long epoch = -1;
    private String mode = "";
    private int proposed;
    private boolean leaderSupportsFailover;
    private boolean lost;
    private int redials;

    /// The history that the learner has received.
    private TxnHistory receivedHistory;

    /// The part of that history for which the learner has received commits.
    private TxnHistory committed;

    LearnerLinkChecker(
            TrackedServer learner, LinkId link, ServerId leader, ProposalChecker proposals, Counters counters) {
        this.learner = learner;
        this.link = link;
        this.leader = leader;
        this.proposals = proposals;
        this.counters = counters;
        receivedHistory = proposals.beginning();
        committed = receivedHistory;
    }

    boolean isOn(LinkId other) {
        return link.equals(other);
    }

    /// The epoch in LEADERINFO; -1 before that message.
    long epoch() {
        return epoch;
    }

    void onLost() {
        lost = true;
    }

    /// A learner may dial again in the same role, a few times, if the link closed before the leader's first packet.
    void replaces(LearnerLinkChecker former) {
        redials = former.redials + 1;
        if (!former.lost || former.stage != Stage.CONNECTED || !former.leader.equals(leader) || redials > MAX_REDIALS) {
            throw Guarantee.I_MSG.violation(
                    "server %s dials %s again (%s times); its link to %s is %s at stage %s",
                    learner, leader, redials, former.leader, former.lost ? "lost" : "open", former.stage);
        }
        counters.count("leader dialed again");
    }

    // ---- receiving

    void onReceived(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> {
                expect(stage == Stage.CONNECTED, message);
                stage = Stage.LEADER_INFO_RECEIVED;
                epoch = info.newEpoch();
                leaderSupportsFailover = info.capabilities().has(Feature.FAILOVER);
            }
            case PeerMessage.Diff(Zxid upTo) -> {
                TxnHistory leaders = proposals.require(upTo, "receives a DIFF to", learner);
                TxnHistory own = learner.disk.pendingHistory();
                begin("DIFF", own, own.length <= leaders.length ? own : leaders, message);
            }
            case PeerMessage.Trunc(Zxid end) -> {
                TxnHistory left = proposals.require(end, "receives a TRUNC to", learner);
                begin("TRUNC", left, left, message);
            }
            case PeerMessage.Snap(Zxid zxid, var held) -> {
                TxnHistory received = proposals.require(zxid, "receives a SNAP at", learner);
                begin(held.isEmpty() ? "SNAP" : "resumed SNAP", received, received, message);
            }
            case PeerMessage.Proposal(LoggedTxn txn) -> proposed(txn, message);
            case PeerMessage.Commit(Zxid zxid) -> committed(zxid, message);
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId _) -> committed(zxid, message);
            case PeerMessage.NewLeader(Zxid zxid, String _) -> {
                expect(stage == Stage.SYNCHRONIZING && zxid.equals(Zxid.startOf(epoch)), message);
                stage = Stage.NEW_LEADER_RECEIVED;
                countSynchronization();
            }
            case PeerMessage.UpToDate _ -> {
                expect(stage == Stage.NEW_LEADER_ACKNOWLEDGED, message);
                stage = Stage.ACTIVE;
            }
            // Pings also arrive while the learner flushes the history, so that it does not time out.
            case PeerMessage.LeaderPing _ -> expect(stage.compareTo(Stage.NEW_LEADER_RECEIVED) >= 0, message);
            case PeerMessage.Synced _, PeerMessage.Revalidated _ -> expect(stage == Stage.ACTIVE, message);
            case PeerMessage.Inform(LoggedTxn txn) -> informed(txn, message);
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId _) -> informed(txn, message);
            case PeerMessage.LastMove _ -> expect(stage == Stage.SYNCHRONIZING && leaderSupportsFailover, message);
            case PeerMessage.HandOver _,
                    PeerMessage.HandOverRefused _,
                    PeerMessage.InSync _,
                    PeerMessage.Renewed _,
                    PeerMessage.Flushed _,
                    PeerMessage.Expiries _ -> expect(stage == Stage.ACTIVE && leaderSupportsFailover, message);
            case PeerMessage.Unrecognized _ -> expect(false, message);
        }
    }

    private void begin(String kind, TxnHistory known, TxnHistory knownCommitted, PeerMessage message) {
        expect(stage == Stage.EPOCH_ACKNOWLEDGED, message);
        stage = Stage.SYNCHRONIZING;
        mode = kind;
        receivedHistory = known;
        committed = knownCommitted;
    }

    private void proposed(LoggedTxn txn, PeerMessage message) {
        TxnHistory txnHistory = proposals.require(txn, "receives", learner);
        expect(stage.compareTo(Stage.SYNCHRONIZING) >= 0 && txnHistory.previous() == receivedHistory, message);
        receivedHistory = txnHistory;
        if (stage == Stage.SYNCHRONIZING) {
            proposed++;
        }
    }

    private void informed(LoggedTxn txn, PeerMessage message) {
        expect(learner.state == ServerState.OBSERVING, message);
        proposed(txn, message);
        committed(txn.zxid(), message);
    }

    private void committed(Zxid zxid, PeerMessage message) {
        TxnHistory txnHistory = proposals.require(zxid, "receives the commit of", learner);
        expect(
                stage.compareTo(Stage.SYNCHRONIZING) >= 0
                        && txnHistory.previous() == committed
                        && receivedHistory.contains(txnHistory),
                message);
        committed = txnHistory;
    }

    private void expect(boolean legal, PeerMessage message) {
        if (!legal) {
            throw Guarantee.I_MSG.violation(
                    "server %s exchanges illegal %s with leader %s of epoch %s at stage %s; received: %s, committed: %s",
                    learner, message, leader, epoch, stage, receivedHistory, committed);
        }
    }

    private void countSynchronization() {
        if (mode.equals("DIFF")) {
            counters.count(proposed == 0 ? "synchronization DIFF without txns" : "synchronization DIFF");
        } else {
            counters.count("synchronization " + mode + (proposed == 0 ? "" : "+DIFF"));
        }
    }

    // ---- sending

    void onSent(PeerMessage.FromLearner message, EpochChecker epochs) {
        switch (message) {
            case PeerMessage.LearnerInfo info -> epochs.onLearnerInfo(learner, info);
            case PeerMessage.AckEpoch ack -> {
                epochs.onAckEpoch(learner, epoch, ack);
                stage = Stage.EPOCH_ACKNOWLEDGED;
            }
            case PeerMessage.Ack(Zxid zxid) -> {
                epochs.acknowledged(learner, zxid, this);
                if (!zxid.isEpochStart()) {
                    checkDurable(zxid);
                } else if (stage == Stage.NEW_LEADER_RECEIVED) {
                    stage = Stage.NEW_LEADER_ACKNOWLEDGED;
                }
            }
            case PeerMessage.FormerExpiries _ -> expect(stage != Stage.ACTIVE && leaderSupportsFailover, message);
            case PeerMessage.HandOverRequest _, PeerMessage.Renew _ ->
                expect(stage == Stage.ACTIVE && leaderSupportsFailover, message);
            case PeerMessage.LearnerPing _,
                    PeerMessage.Revalidate _,
                    PeerMessage.Forward _,
                    PeerMessage.Unrecognized _ -> {
                // These messages make no claim about the disk.
            }
        }
    }

    private void checkDurable(Zxid zxid) {
        TxnHistory txnHistory = proposals.require(zxid, "acknowledges", learner);
        if (!learner.disk.history().contains(txnHistory)) {
            throw Guarantee.I_DURABLE.violation(
                    "server %s acknowledges %s, but its disk holds %s", learner, zxid, learner.disk.history());
        }
    }
}
