package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.simulation.Violation;
import org.jspecify.annotations.Nullable;

/// What a leader, or a follower that serves observers, says to one learner and hears from it. I-MSG.
final class LeaderTalk {
    private static final int ACKS_OF_NEWLEADER = 2;

    private final Subject leader;
    private @Nullable ServerId learner;
    private long epoch = -1;
    private boolean invited;
    private boolean promised;
    private boolean offered;
    private boolean active;
    private int acksOfNewLeader;

    /// The last of what the learner was sent; it knows it all.
    private Zxid sent = Zxid.ZERO;

    private Zxid acknowledged = Zxid.ZERO;

    /// Where the learner's own history ends that it has kept; it counts once NEWLEADER is acknowledged.
    private Zxid kept = Zxid.ZERO;

    LeaderTalk(Subject leader) {
        this.leader = leader;
    }

    /// Null until it has introduced itself.
    @Nullable
    ServerId learner() {
        return learner;
    }

    /// The end of what the learner has said that it holds: what it came with, and what was proposed to it.
    Zxid held() {
        return acksOfNewLeader == 0 ? Zxid.ZERO : Zxid.max(kept, acknowledged);
    }

    void said(PeerMessage.FromLeader message) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> {
                invited = true;
                epoch = info.newEpoch();
            }
            case PeerMessage.NewLeader _ -> offered = true;
            case PeerMessage.UpToDate _ -> {
                // The quorum is there first.
                expect(acksOfNewLeader > 0 && leader.isBroadcasting(), message);
                active = true;
            }
            case PeerMessage.Proposal(LoggedTxn txn) -> sent = txn.zxid();
            case PeerMessage.Trunc(Zxid zxid) -> kept = zxid;
            case PeerMessage.Snap(Zxid zxid, var _) -> kept = zxid;
            case PeerMessage.Diff _,
                    PeerMessage.Commit _,
                    PeerMessage.CommitAndActivate _,
                    PeerMessage.Inform _,
                    PeerMessage.InformAndActivate _,
                    PeerMessage.LeaderPing _,
                    PeerMessage.Revalidated _,
                    PeerMessage.Synced _,
                    PeerMessage.Unrecognised _ -> {
                // Judged where it arrives.
            }
        }
    }

    void hear(PeerMessage.FromLearner message) {
        switch (message) {
            case PeerMessage.LearnerInfo info -> {
                expect(learner == null, message);
                learner = info.server();
            }
            case PeerMessage.AckEpoch ack -> {
                expect(invited && !promised, message);
                kept = ack.lastZxid();
                promised = true;
            }
            case PeerMessage.Ack(Zxid zxid) -> acknowledged(zxid, message);
            case PeerMessage.LearnerPing _, PeerMessage.Revalidate _, PeerMessage.Forward _ -> expect(active, message);
            case PeerMessage.Unrecognised _ -> expect(false, message);
        }
    }

    private void acknowledged(Zxid zxid, PeerMessage message) {
        if (zxid.isEpochStart()) {
            expect(offered && zxid.epoch() == epoch && ++acksOfNewLeader <= ACKS_OF_NEWLEADER, message);
        } else {
            expect(
                    acksOfNewLeader > 0 && zxid.epoch() == epoch && zxid.isAfter(acknowledged) && zxid.isAtMost(sent),
                    message);
            acknowledged = zxid;
        }
    }

    private void expect(boolean legal, PeerMessage message) {
        if (!legal) {
            throw new Violation(
                    "I-MSG",
                    "%s between leader %s of epoch %s and its learner %s, which was sent %s and has acknowledged %s",
                    message,
                    leader,
                    epoch,
                    learner == null ? "?" : learner,
                    sent,
                    acknowledged);
        }
    }
}
