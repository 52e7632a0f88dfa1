package io.quorate.replica.voting;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Rejoin;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.voting.VotingState.Abstaining;
import io.quorate.replica.voting.VotingState.Supporting;
import io.quorate.replica.voting.VotingState.Voting;
import io.quorate.session.LocalSessions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps this server's {@link VotingState}, and saves its reason in the rejoin marker.
final class VotingRight {
    private final LocalSessions localSessions;
    private final Outbox outbox;

    /// Follows from this server's files.
    private VotingState state;

    /// Applies in place of `state` while certain other servers are present. It is never saved.
    private @Nullable VotingState limited;

    /// The highest epoch that a voter knew in the roll call that has chosen a history; -1 without such a roll call.
    private long rollCallEpoch = -1;

    VotingRight(VotingState initial, LocalSessions localSessions, Outbox outbox) {
        state = initial;
        this.localSessions = localSessions;
        this.outbox = outbox;
    }

    VotingState state() {
        return limited == null ? state : limited;
    }

    Rejoin reason() {
        return state.reason();
    }

    boolean isConfirmed() {
        return state.equals(new Voting(true));
    }

    /// @param next null if no other server limits this one
    void limitTo(@Nullable VotingState next) {
        Invariant.check(next == null || next.reason() == reason(), "a limit changes the reason of %s", state);
        limited = next;
    }

    private void set(VotingState next) {
        limited = null;
        state = next;
    }

    void abstain(Rejoin reason) {
        set(new Abstaining(reason));
        // Their clients have seen a history that this server abandons.
        localSessions.clear();
        outbox.emit(new Effect.SaveRejoin(reason));
    }

    /// The next start comes to the same result, so it needs no marker.
    void awaitRollCall() {
        set(new Abstaining(Rejoin.EMPTY));
    }

    /// This server will take the history of `other`, and sets its files aside when a leader has admitted it.
    void giveUp(Answer own, Answer other, String cause) {
        if (own.history().isDamaged() || own.history().isGivenUp()) {
            return;
        }
        // Without txns there is nothing to keep, and only a higher epoch is in the way.
        boolean isEmpty = !own.history().hasTxns()
                && own.history().epoch() <= other.history().epoch();
        abstain(isEmpty ? Rejoin.EMPTY : Rejoin.SUPERSEDED);
        outbox.warn(cause + ". This server keeps any znodes in the files replaced-*, and takes the leader's history."
                + " Restart any client that has used its former history");
    }

    /// A server without a vote votes with its history again if that is the winner's, and otherwise supports the winner.
    void acceptRollCall(Answer own, Answer winner, List<ServerId> voters, long knownEpoch) {
        rollCallEpoch = knownEpoch;
        boolean isEqual = !own.history().isDamaged()
                && reason() != Rejoin.SUPERSEDED
                && !winner.history().isBeyond(own.history());
        VotingState next = isEqual ? new Voting(true) : new Supporting(reason(), winner.asCandidate(), voters);
        if (reason() == Rejoin.NONE || next.equals(state)) {
            return;
        }
        outbox.emit(new Effect.HistoryChosen(winner.server(), winner.history().last()));
        set(next);
        if (isEqual) {
            outbox.emit(new Effect.SaveRejoin(Rejoin.NONE));
        }
    }

    long rollCallEpoch() {
        return rollCallEpoch;
    }

    void forgetRollCall() {
        rollCallEpoch = -1;
    }

    /// A roll call says nothing about other voters.
    void onVoters(List<ServerId> voters) {
        if (state instanceof Supporting support && !support.voters().equals(voters)) {
            state = new Abstaining(reason());
        }
    }

    /// A leader has admitted this server, which is empty from now on.
    void onSetAside() {
        set(
                state() instanceof Supporting(var _, Answer winner, List<ServerId> voters)
                        ? new Supporting(Rejoin.EMPTY, winner, voters)
                        : new Abstaining(Rejoin.EMPTY));
    }

    void onSynchronized() {
        forgetRollCall();
        limited = null;
        if (reason() != Rejoin.NONE) {
            set(new Voting(false));
            outbox.emit(new Effect.SaveRejoin(Rejoin.NONE));
        }
    }
}
