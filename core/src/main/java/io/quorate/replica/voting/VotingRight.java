package io.quorate.replica.voting;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.peers.PeerReports;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import io.quorate.zab.quorum.Configurations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps this server's {@link VotingState}, and makes each {@link Transition}.
final class VotingRight {
    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final LocalSessions localSessions;
    private final Outbox outbox;

    private VotingState state;

    /// Applies in place of `state` while a fork limits this server's vote. It is never saved.
    private @Nullable VotingState limited;

    /// Whether only the file `initialize` has confirmed the empty directory.
    private boolean isInitialized;

    VotingRight(
            ServerId self,
            boolean needsAllVotersFirst,
            Recovered recovered,
            History history,
            Membership membership,
            PeerReports reports,
            LocalSessions localSessions,
            Outbox outbox) {
        this.self = self;
        this.history = history;
        this.membership = membership;
        this.reports = reports;
        this.localSessions = localSessions;
        this.outbox = outbox;
        state = initialState(recovered, reports.recoveredEpoch(), needsAllVotersFirst);
        isInitialized = recovered.declaredNew();
    }

    /// {@link #updateSupport} ends the support for a recovery if this server has enrolled since that recovery.
    private static VotingState initialState(Recovered recovered, long recoveredEpoch, boolean needsAllVotersFirst) {
        if (recovered.mayVote()) {
            if (needsAllVotersFirst
                    && recovered.currentEpoch() == 0
                    && recovered.tree().zxid().equals(Zxid.ZERO)) {
                return new Abstaining(Rejoin.EMPTY);
            }
            return new Voting(recovered.declaredNew());
        }
        return recoveredEpoch > 0 && recovered.rejoin() != Rejoin.DAMAGED
                ? new Supporting(recovered.rejoin(), recoveredEpoch, Zxid.ZERO, List.of())
                : new Abstaining(recovered.rejoin());
    }

    VotingState state() {
        return limited == null ? state : limited;
    }

    boolean isRejoining() {
        return !(state instanceof Voting);
    }

    /// @param next null if no fork limits this server
    void limitTo(@Nullable VotingState next) {
        if (next != null) {
            Invariant.check(Transition.FORK.allows(state, next), "a fork limits %s to %s", state, next);
        }
        limited = next;
    }

    private void transitionTo(VotingState next, Transition transition) {
        Invariant.check(transition.allows(state, next), "%s leads from %s to %s", transition, state, next);
        limited = next.reason() == state.reason() ? limited : null;
        isInitialized = false;
        state = next;
        if (next instanceof Voting) {
            outbox.emit(new Effect.SaveRejoin(Rejoin.NONE));
        }
    }

    /// Whether a vote with too few txns could lose a write. It cannot if another voter is in every quorum, because
    /// that voter has every committed txn.
    ///
    /// `initialize` does not make up for lost data: `zkServer-initialize.sh` is also run on the new disk of a
    /// member.
    boolean mayLoseWrites() {
        return (state.equals(new Voting(false)) || (isInitialized && history.currentEpoch() == 0))
                && !hasIndispensablePeer();
    }

    /// Whether another voter is in every quorum, and so has every committed txn.
    boolean hasIndispensablePeer() {
        Configurations configurations = membership.configurations();
        return configurations.voterIds().stream()
                .anyMatch(voter -> !voter.equals(self) && configurations.isIndispensable(voter));
    }

    void abstain(Transition transition, Rejoin reason, String cause) {
        transitionTo(new Abstaining(reason), transition);
        endLocalSessions();
        outbox.emit(new Effect.SaveRejoin(reason));
        outbox.warn(cause + ". It serves no clients and cannot lead until it has a leader's history");
    }

    /// Their clients have seen a history that this server abandons.
    void endLocalSessions() {
        localSessions.clear();
    }

    /// Gives up an intact history for another one. Damaged files are set aside anyway.
    void supersede(String cause) {
        if (state.reason() != Rejoin.DAMAGED && state.reason() != Rejoin.SUPERSEDED) {
            abstain(Transition.SUPERSEDED, Rejoin.SUPERSEDED, cause);
        }
    }

    /// A rejoining server supports the latest recovery if it has acknowledged nothing since that recovery.
    void updateSupport() {
        long recovered = reports.recoveredEpoch();
        boolean isNewToHistory = history.acceptedEpoch() < recovered;
        if (state instanceof Supporting(var ignored, long epoch, var zxid, List<ServerId> rollCall)) {
            if (epoch >= recovered
                    && rollCall.equals(membership.configurations().voterIds())) {
                return;
            }
            // A supporter stays one when it accepts the epoch of the leader that it has elected.
            isNewToHistory |= rollCall.isEmpty();
        }
        if (!(state instanceof Voting)) {
            transitionTo(
                    isNewToHistory && !reports.isEnrolled(self)
                            ? new Supporting(state.reason(), recovered, Zxid.ZERO, List.of())
                            : new Abstaining(state.reason()),
                    Transition.SUPPORT_CHANGED);
        }
    }

    /// Votes with the history `own` if it is as good as the winner's, and otherwise supports the winner.
    ///
    /// @return whether this server has not accepted that result before
    boolean acceptRollCall(RollCall.Answer winner, HistorySummary own) {
        HistorySummary best = winner.history();
        if (state instanceof Supporting recovery && recovery.rollCall().isEmpty() && best.votes()) {
            return false;
        }
        int order = own.epoch() == best.epoch()
                ? own.last().compareTo(best.last())
                : Long.compare(own.epoch(), best.epoch());
        boolean diverges = order > 0 || own.isForeignTo(best);
        if (diverges) {
            supersede("The voters have chosen another history than this server's");
        }
        VotingState next = order == 0 && !diverges && !own.damaged()
                ? new Voting(true)
                : new Supporting(
                        state.reason(),
                        best.epoch(),
                        best.last(),
                        membership.configurations().voterIds());
        if (state instanceof Voting || next.equals(state)) {
            return false;
        }
        outbox.emit(new Effect.HistoryChosen(winner.voter(), best.last()));
        transitionTo(next, Transition.ROLL_CALL);
        return true;
    }

    void onSetAside() {
        transitionTo(
                state instanceof Supporting(var ignored, long epoch, Zxid zxid, List<ServerId> rollCall)
                        ? new Supporting(Rejoin.EMPTY, epoch, zxid, rollCall)
                        : new Abstaining(Rejoin.EMPTY),
                Transition.SET_ASIDE);
    }

    void onSynchronized() {
        limited = null;
        if (!(state instanceof Voting)) {
            transitionTo(new Voting(false), Transition.SYNCHRONIZED);
        }
    }
}
