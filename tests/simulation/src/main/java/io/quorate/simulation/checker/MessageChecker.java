package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import java.util.List;

/// Checks the messages between leaders and learners, and passes them on to the epoch and commit checks.
record MessageChecker(
        ProposalChecker proposals,
        CommitChecker commits,
        EpochChecker epochs,
        ConfigChainChecker chain,
        Counters counters) {

    // ---- received messages

    void onEvent(TrackedServer server, Event event) {
        switch (event) {
            case Event.FromLeader(LinkId link, var message) -> {
                LearnerLinkChecker linkChecker = server.leaderOn(link);
                if (linkChecker != null) {
                    server.contact.onLeaderContact(server.nowNanos);
                    linkChecker.onReceived(message);
                }
            }
            case Event.LearnerConnected(LinkId link) -> {
                if (server.state == ServerState.LEADING || isObserverMaster(server)) {
                    server.learnerLinks.put(link, new LeaderLinkChecker(server));
                }
            }
            case Event.FromLearner(LinkId link, var message) -> {
                LeaderLinkChecker linkChecker = server.learnerLinks.get(link);
                if (linkChecker != null) {
                    linkChecker.onReceived(message);
                    onLearnerContact(server, link);
                }
            }
            case Event.TransferProgress(LinkId link) -> onTransferProgress(server, link);
            case Event.LinkLost(LinkId link) -> {
                server.learnerLinks.remove(link);
                LearnerLinkChecker linkChecker = server.leaderOn(link);
                if (linkChecker != null) {
                    linkChecker.onLost();
                }
            }
            default -> {
                // Not a peer event.
            }
        }
    }

    /// Progress of a long transfer counts as contact with the peer.
    private void onTransferProgress(TrackedServer server, LinkId link) {
        if (server.leaderOn(link) != null) {
            server.contact.onLeaderContact(server.nowNanos);
        }
        onLearnerContact(server, link);
    }

    private static void onLearnerContact(TrackedServer server, LinkId link) {
        ServerId learner = server.learnerOn(link);
        if (learner != null) {
            server.contact.onLearnerContact(learner);
        }
    }

    // ---- sent messages

    void onConnect(TrackedServer server, LinkId link, ServerId leader) {
        LearnerLinkChecker former = server.linkChecker;
        LearnerLinkChecker next = new LearnerLinkChecker(server, link, leader, proposals, counters);
        if (former != null) {
            next.replaces(former);
        }
        server.linkChecker = next;
    }

    void dropped(TrackedServer server, LinkId link) {
        server.learnerLinks.remove(link);
        LearnerLinkChecker linkChecker = server.leaderOn(link);
        if (linkChecker != null) {
            server.linkChecker = null;
        }
    }

    void sent(TrackedServer server, LinkId link, PeerMessage message) {
        switch (message) {
            case PeerMessage.Unrecognized _ -> throw illegal(server, message);
            case PeerMessage.FromLeader fromLeader -> {
                LeaderLinkChecker linkChecker = server.learnerLinks.get(link);
                if (server.state == ServerState.LEADING) {
                    record(server, fromLeader);
                } else if (isObserverMaster(server)) {
                    checkForwarded(server, fromLeader);
                } else {
                    throw illegal(server, message);
                }
                if (linkChecker != null) {
                    // A message on a closed link is not checked.
                    linkChecker.onSent(fromLeader);
                }
            }
            case PeerMessage.FromLearner fromLearner -> {
                LearnerLinkChecker linkChecker = server.leaderOn(link);
                if (linkChecker == null) {
                    throw illegal(server, message);
                }
                linkChecker.onSent(fromLearner, epochs);
            }
        }
    }

    private static InvariantViolation illegal(TrackedServer server, PeerMessage message) {
        return Guarantee.I_MSG.violation("server %s (%s) sends %s", server, server.detail, message);
    }

    private void record(TrackedServer leader, PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> epochs.proposed(leader, info.newEpoch());
            case PeerMessage.NewLeader(Zxid zxid, String _) -> epochs.onNewLeader(leader, zxid);
            case PeerMessage.Proposal(LoggedTxn txn) -> checkOwn(leader, proposals.require(txn, "proposes", leader));
            case PeerMessage.Commit(Zxid zxid) -> committed(leader, zxid);
            case PeerMessage.Inform(LoggedTxn txn) -> committed(leader, txn.zxid());
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId designated) -> handedOver(leader, zxid, designated);
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId designated) ->
                handedOver(leader, txn.zxid(), designated);
            case PeerMessage.Diff(Zxid zxid) -> checkOwn(leader, proposals.require(zxid, "offers", leader));
            case PeerMessage.Trunc(Zxid zxid) -> checkOwn(leader, proposals.require(zxid, "offers", leader));
            case PeerMessage.Snap(Zxid zxid, var _) -> checkOwn(leader, proposals.require(zxid, "offers", leader));
            case PeerMessage.Flushed _ -> counters.count("early commit allowed");
            case PeerMessage.InSync(List<ServerId> voters, Zxid _) -> checkInSync(leader, voters);
            case PeerMessage.UpToDate _,
                    PeerMessage.LeaderPing _,
                    PeerMessage.Synced _,
                    PeerMessage.Revalidated _,
                    PeerMessage.HandOver _,
                    PeerMessage.HandOverRefused _,
                    PeerMessage.LastMove _,
                    PeerMessage.Renewed _,
                    PeerMessage.Expiries _,
                    PeerMessage.Unrecognized _ -> {
                // These messages do not refer to the history.
            }
        }
    }

    /// Operators stop servers on the strength of this list, so it may name only voters that are synchronized.
    private void checkInSync(TrackedServer leader, List<ServerId> voters) {
        for (ServerId voter : voters) {
            if (!voter.equals(leader.id())
                    && !(leader.configFiles.current().isVoter(voter)
                            && leader.linksTo(voter).anyMatch(LeaderLinkChecker::isActive))) {
                throw Guarantee.I_MSG.violation(
                        "leader %s reports %s as in sync, but %s is no synchronized voter", leader, voters, voter);
            }
        }
    }

    /// Whether the server may act as an observer master.
    private static boolean isObserverMaster(TrackedServer server) {
        return server.state == ServerState.FOLLOWING && server.isBroadcasting();
    }

    /// An observer master may forward only committed txns.
    private void checkForwarded(TrackedServer master, PeerMessage.FromLeader message) {
        Zxid zxid = switch (message) {
            case PeerMessage.Proposal(LoggedTxn txn) -> txn.zxid();
            case PeerMessage.Commit(Zxid committed) -> committed;
            case PeerMessage.Inform(LoggedTxn txn) -> txn.zxid();
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId _) -> txn.zxid();
            case PeerMessage.Diff(Zxid end) -> end;
            case PeerMessage.Trunc(Zxid end) -> end;
            case PeerMessage.Snap(Zxid end, var _) -> end;
            case PeerMessage.LeaderInfo _,
                    PeerMessage.NewLeader _,
                    PeerMessage.UpToDate _,
                    PeerMessage.LeaderPing _,
                    PeerMessage.Synced _,
                    PeerMessage.HandOverRefused _,
                    PeerMessage.LastMove _,
                    PeerMessage.Renewed _,
                    PeerMessage.Revalidated _ -> master.applied.zxid();
            case PeerMessage.CommitAndActivate _,
                    PeerMessage.HandOver _,
                    PeerMessage.InSync _,
                    PeerMessage.Flushed _,
                    PeerMessage.Expiries _,
                    PeerMessage.Unrecognized _ -> throw illegal(master, message);
        };
        TxnHistory txnHistory = proposals.require(zxid, "forwards", master);
        checkOwn(master, txnHistory);
        // It may be the first to know.
        commits.commit(master, txnHistory);
    }

    /// A COMMIT that is sent during synchronization counts only once the leader's epoch is established.
    private void committed(TrackedServer leader, Zxid zxid) {
        TxnHistory txnHistory = proposals.require(zxid, "commits", leader);
        checkOwn(leader, txnHistory);
        chain.committed(leader, txnHistory);
        if (leader.isEstablished()) {
            commits.commit(leader, txnHistory);
        }
    }

    private void handedOver(TrackedServer leader, Zxid zxid, ServerId designated) {
        committed(leader, zxid);
        chain.designated(leader, proposals.require(zxid, "commits", leader), designated);
        if (!designated.equals(leader.id()) && !hasAcknowledged(leader, designated, zxid)) {
            checkNoBetterSuccessor(leader, designated, zxid);
        }
    }

    /// The new leader must have acknowledged the reconfiguration, if any eligible server has.
    private void checkNoBetterSuccessor(TrackedServer leader, ServerId designated, Zxid zxid) {
        for (ServerId other : chain.active().config().voterIds()) {
            if (chain.active().config().mayLead(other) && hasAcknowledged(leader, other, zxid)) {
                throw Guarantee.I_CONFIG_HANDOVER.violation(
                        "leader %s hands over to %s, which does not hold %s; %s does", leader, designated, zxid, other);
            }
        }
    }

    private boolean hasAcknowledged(TrackedServer leader, ServerId learner, Zxid zxid) {
        return leader.linksTo(learner).anyMatch(link -> zxid.isAtMost(link.lastConfirmed()));
    }

    private static void checkOwn(TrackedServer leader, TxnHistory txnHistory) {
        if (!leader.disk.pendingHistory().contains(txnHistory)) {
            throw Guarantee.I_INTEGRITY.violation(
                    "leader %s sends %s, which is not part of its own history %s",
                    leader, txnHistory, leader.disk.pendingHistory());
        }
    }
}
