package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Tally;
import io.quorate.simulation.report.Violation;
import java.util.HashMap;
import java.util.Map;

/// Checks the messages between leaders and learners, and passes them on to the epoch and commit checks.
final class Messages {
    /// A leader's end of a link.
    private record End(ServerId leader, LinkId link) {}

    private final Map<End, LeaderTalk> leaderTalks = new HashMap<>();
    private final Proposals proposals;
    private final Commits commits;
    private final Epochs epochs;
    private final Chain chain;
    private final Tally tally;

    Messages(Proposals proposals, Commits commits, Epochs epochs, Chain chain, Tally tally) {
        this.proposals = proposals;
        this.commits = commits;
        this.epochs = epochs;
        this.chain = chain;
        this.tally = tally;
    }

    // ---- received messages

    void happened(Subject server, Event event) {
        switch (event) {
            case Event.FromLeader(LinkId link, var message) -> {
                LearnerTalk talk = server.talk();
                if (talk != null && talk.isOn(link)) {
                    server.contact().heardLeader(server.nowNanos());
                    talk.hear(message);
                }
            }
            case Event.LearnerArrived(LinkId link) -> {
                if (server.state() == ServerState.LEADING || isMaster(server)) {
                    leaderTalks.put(new End(server.id(), link), new LeaderTalk(server));
                }
            }
            case Event.FromLearner(LinkId link, var message) -> {
                LeaderTalk talk = leaderTalks.get(new End(server.id(), link));
                if (talk != null) {
                    talk.hear(message);
                    ServerId learner = talk.learner();
                    if (learner != null) {
                        server.contact().heardLearner(learner);
                    }
                }
            }
            case Event.BytesMoved(LinkId link) -> moved(server, link);
            case Event.LinkLost(LinkId link) -> leaderTalks.remove(new End(server.id(), link));
            default -> {
                // Not a peer event.
            }
        }
    }

    /// Progress of a long transfer counts as contact with the peer.
    private void moved(Subject server, LinkId link) {
        LearnerTalk up = server.talk();
        if (up != null && up.isOn(link)) {
            server.contact().heardLeader(server.nowNanos());
        }
        LeaderTalk down = leaderTalks.get(new End(server.id(), link));
        ServerId learner = down == null ? null : down.learner();
        if (learner != null) {
            server.contact().heardLearner(learner);
        }
    }

    // ---- sent messages

    void dialled(Subject server, LinkId link, ServerId leader) {
        server.talk(new LearnerTalk(server, link, leader, proposals, tally));
    }

    void dropped(Subject server, LinkId link) {
        leaderTalks.remove(new End(server.id(), link));
        LearnerTalk talk = server.talk();
        if (talk != null && talk.isOn(link)) {
            server.talk(null);
        }
    }

    /// Forgets all links of a stopped server.
    void stopped(Subject server) {
        leaderTalks.keySet().removeIf(end -> end.leader().equals(server.id()));
    }

    void sent(Subject server, LinkId link, PeerMessage message) {
        switch (message) {
            case PeerMessage.Unrecognised _ -> throw illegal(server, message);
            case PeerMessage.FromLeader fromLeader -> {
                LeaderTalk talk = leaderTalks.get(new End(server.id(), link));
                if (server.state() == ServerState.LEADING) {
                    record(server, fromLeader);
                } else if (isMaster(server)) {
                    handedOn(server, fromLeader);
                } else {
                    throw illegal(server, message);
                }
                if (talk != null) {
                    // A message on a closed link is not checked.
                    talk.said(fromLeader);
                }
            }
            case PeerMessage.FromLearner fromLearner -> {
                LearnerTalk talk = server.talk();
                if (talk == null || !talk.isOn(link)) {
                    throw illegal(server, message);
                }
                talk.said(fromLearner, epochs);
            }
        }
    }

    private static Violation illegal(Subject server, PeerMessage message) {
        return new Violation("I-MSG", "server %s (%s) sends %s", server, server.detail(), message);
    }

    private void record(Subject leader, PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> epochs.proposed(leader, info.newEpoch());
            case PeerMessage.NewLeader(Zxid zxid, String _) -> epochs.offered(leader, zxid);
            case PeerMessage.Proposal(LoggedTxn txn) -> checkOwn(leader, proposals.require(txn, "proposes", leader));
            case PeerMessage.Commit(Zxid zxid) -> committed(leader, zxid);
            case PeerMessage.Inform(LoggedTxn txn) -> committed(leader, txn.zxid());
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId designated) -> handedOver(leader, zxid, designated);
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId designated) ->
                handedOver(leader, txn.zxid(), designated);
            case PeerMessage.Diff(Zxid zxid) -> checkOwn(leader, proposals.require(zxid, "offers", leader));
            case PeerMessage.Trunc(Zxid zxid) -> checkOwn(leader, proposals.require(zxid, "offers", leader));
            case PeerMessage.Snap(Zxid zxid, var _) -> checkOwn(leader, proposals.require(zxid, "offers", leader));
            case PeerMessage.UpToDate _,
                    PeerMessage.LeaderPing _,
                    PeerMessage.Synced _,
                    PeerMessage.Revalidated _,
                    PeerMessage.Unrecognised _ -> {
                // These messages do not refer to the history.
            }
        }
    }

    /// Whether the server may act as an observer master.
    private static boolean isMaster(Subject server) {
        return server.state() == ServerState.FOLLOWING && server.isBroadcasting();
    }

    /// An observer master may forward only committed txns.
    private void handedOn(Subject master, PeerMessage.FromLeader message) {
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
                    PeerMessage.Revalidated _ -> master.applied().zxid();
            case PeerMessage.CommitAndActivate _, PeerMessage.Unrecognised _ -> throw illegal(master, message);
        };
        Past past = proposals.require(zxid, "forwards", master);
        checkOwn(master, past);
        if (!past.isCommitted()) {
            throw new Violation(
                    "I-QUORUM-COMMIT", "server %s sends an observer %s, which is not committed", master, past);
        }
    }

    /// A COMMIT that is sent during synchronization counts only once the leader's epoch is established.
    private void committed(Subject leader, Zxid zxid) {
        Past past = proposals.require(zxid, "commits", leader);
        checkOwn(leader, past);
        chain.committed(leader, past);
        if (leader.isEstablished()) {
            commits.commit(leader, past);
        }
    }

    private void handedOver(Subject leader, Zxid zxid, ServerId designated) {
        committed(leader, zxid);
        chain.designated(leader, proposals.require(zxid, "commits", leader), designated);
        if (!designated.equals(leader.id()) && !hasAcknowledged(leader, designated, zxid)) {
            checkNobodyHolds(leader, designated, zxid);
        }
    }

    /// The new leader must have acknowledged the reconfiguration, if any eligible server has.
    private void checkNobodyHolds(Subject leader, ServerId designated, Zxid zxid) {
        for (ServerId other : chain.inForce().config().voterIds()) {
            if (chain.inForce().config().mayLead(other) && hasAcknowledged(leader, other, zxid)) {
                throw new Violation(
                        "I-CONFIG-HANDOVER",
                        "leader %s hands over to %s, which does not hold %s; %s does",
                        leader,
                        designated,
                        zxid,
                        other);
            }
        }
    }

    private boolean hasAcknowledged(Subject leader, ServerId learner, Zxid zxid) {
        return leaderTalks.entrySet().stream()
                .anyMatch(entry -> entry.getKey().leader().equals(leader.id())
                        && learner.equals(entry.getValue().learner())
                        && zxid.isAtMost(entry.getValue().held()));
    }

    private static void checkOwn(Subject leader, Past past) {
        if (!leader.shelf().ordered().contains(past)) {
            throw new Violation(
                    "I-INTEGRITY",
                    "leader %s sends %s, which is not part of its own history %s",
                    leader,
                    past,
                    leader.shelf().ordered());
        }
    }
}
