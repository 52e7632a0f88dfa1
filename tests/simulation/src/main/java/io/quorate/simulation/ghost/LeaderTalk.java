package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.simulation.report.Violation;
import org.jspecify.annotations.Nullable;

/// Checks the message order on one link at a leader or an observer master. I-MSG.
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

    /// The last txn that was sent to the learner.
    private Zxid sent = Zxid.ZERO;

    private Zxid acknowledged = Zxid.ZERO;

    /// The end of the history that the learner keeps or gets by snapshot. Valid once NEWLEADER is acknowledged.
    private Zxid kept = Zxid.ZERO;

    LeaderTalk(Subject leader) {
        this.leader = leader;
    }

    /// Null until the learner has sent its id.
    @Nullable
    ServerId learner() {
        return learner;
    }

    /// The last zxid that the learner has confirmed, by acknowledging NEWLEADER or a proposal.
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
                // UPTODATE requires an established quorum.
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
                // Checked at the learner.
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
                    "illegal %s between leader %s of epoch %s and learner %s; last sent: %s, last acknowledged: %s",
                    message,
                    leader,
                    epoch,
                    learner == null ? "?" : learner,
                    sent,
                    acknowledged);
        }
    }
}
