package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.replica.Impasse;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.OwnFork;
import io.quorate.zab.election.Election;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Ends a wait by a {@link RollCall} where that is safe, and otherwise finds the {@link Impasse}.
///
/// @param publish saves the roster, and updates `report`
record Impasses(
        ServerId self,
        boolean mayStartEmpty,
        boolean isReconfigurable,
        History history,
        Membership membership,
        Election election,
        OwnFork fork,
        ForkElection forks,
        ForkPeers peers,
        Lineage lineage,
        VotingRight right,
        MarkAnnouncer announcer,
        Supplier<PeerReport> report,
        Runnable publish) {
    /// Null if no server waits for the operator.
    @Nullable
    Impasse find() {
        Impasse found = null;
        if (election.isSearching() && history.isIdle() && announcer.isEnabled()) {
            forks.review();
            ServerId recovered = isReconfigurable || membership.isObserver() ? null : forks.recoveredLeader();
            found = recovered == null || lineage.isVoterFor(recovered)
                    ? callVoters()
                    : new Impasse(Impasse.Cause.RECOVERED_ALONE, List.of(recovered), recovered, Zxid.ZERO);
        }
        return found == null ? impasseOfSingleServers() : found;
    }

    private @Nullable Impasse callVoters() {
        HistorySummary own = lineage.summary();
        if (lineage.isUndisputed(own) || forks.electableRecovery() != null) {
            return null;
        }
        boolean isFork = fork.isOpen() && !right.isRejoining();
        // The answer of a voter that has left since still holds, but the operator cannot use that voter.
        RollCall call = lineage.rollCall(own, report.get(), peers, voter -> isFork && peers.answerOf(voter) == null);
        if (membership.configurations().isVoter(self) && call.isNeeded() && call.impasse(mayStartEmpty) == null) {
            lineage.onRollCall(call);
            if (isFork) {
                forks.onRollCall(call.best());
            } else if (right.acceptRollCall(call.best(), own)) {
                publish.run();
            }
        }
        RollCall running = lineage.rollCall(own, report.get(), peers, election::isDisconnected);
        return running.isAwaited() ? running.impasse(mayStartEmpty) : null;
    }

    private @Nullable Impasse impasseOfSingleServers() {
        if (!election.isSearching()) {
            List<ServerId> waiting = forks.waitingPeers();
            return waiting.isEmpty() || waiting.contains(election.leader()) || !announcer.isBroadcasting()
                    ? null
                    : new Impasse(Impasse.Cause.FORKED, waiting, waiting.getFirst(), Zxid.ZERO);
        }
        return forks.isOutvoted() && forks.guardsWrites()
                ? new Impasse(Impasse.Cause.FORKED, List.of(self), self, Zxid.ZERO)
                : null;
    }
}
