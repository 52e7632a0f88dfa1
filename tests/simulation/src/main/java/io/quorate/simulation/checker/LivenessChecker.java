package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks at the end of a run that the ensemble has recovered by itself.
///
/// @param timeoutNanos the maximum time for a txn to be committed and applied on all servers
record LivenessChecker(ConfigChainChecker chain, CommitChecker commits, long timeoutNanos) {

    /// Ignores servers that are not members. A member may be down only if its disk was damaged.
    void check(Iterable<? extends ServerView> views, Map<ServerId, TrackedServer> trackedServers) {
        Map<ServerId, ServerView> up = new TreeMap<>();
        QuorumRule voters = chain.active();
        for (ServerView view : views) {
            if (voters.config().member(view.id()) == null) {
                continue;
            }
            TrackedServer tracked = trackedServers.get(view.id());
            if (view.isUp()) {
                up.put(view.id(), view);
            } else if (tracked != null && !tracked.isDamaged()) {
                throw Guarantee.I_LIVENESS.violation("server %s is down: %s", view.id(), tracked.downReason);
            }
        }
        if (!voters.isQuorum(trackedServers.values(), tracked -> up.containsKey(tracked.id()))) {
            return;
        }
        TrackedServer leader = null;
        for (ServerId id : up.keySet()) {
            TrackedServer tracked = trackedServers.get(id);
            if (tracked != null && tracked.isEstablished()) {
                if (leader != null) {
                    throw Guarantee.I_LIVENESS.violation("servers %s and %s both lead", leader, tracked);
                }
                leader = tracked;
            }
        }
        if (leader == null) {
            throw Guarantee.I_LIVENESS.violation("there is no leader: %s", details(trackedServers));
        }
        for (ServerView view : up.values()) {
            TrackedServer tracked = trackedServers.get(view.id());
            if (tracked != null) {
                checkServes(view, leader, trackedServers);
                checkRole(tracked, voters.config());
                checkCaughtUp(tracked, up);
            }
        }
        checkNoStuckProposal(leader, up.get(leader.id()));
    }

    private static void checkServes(
            ServerView view, TrackedServer leader, Map<ServerId, TrackedServer> trackedServers) {
        Status status = view.status();
        if (!status.serving() || !status.phase().equals("broadcast")) {
            throw Guarantee.I_LIVENESS.violation(
                    "server %s does not serve: %s, its leader is %s", view.id(), details(trackedServers), leader);
        }
        if (status.epoch() != leader.epoch()) {
            throw Guarantee.I_LIVENESS.violation(
                    "server %s is in epoch %s, the leader in %s", view.id(), status.epoch(), leader.epoch());
        }
    }

    /// Each server's role must match the configuration.
    private static void checkRole(TrackedServer server, EnsembleConfig config) {
        boolean observes = server.state == ServerState.OBSERVING;
        boolean leads = server.state == ServerState.LEADING;
        if (observes != config.isObserver(server.id()) || (leads && !config.mayLead(server.id()))) {
            throw Guarantee.I_LIVENESS.violation(
                    "server %s is %s, which contradicts the configuration [%s]", server, server.state, config.text());
        }
    }

    private void checkCaughtUp(TrackedServer server, Map<ServerId, ServerView> up) {
        TxnHistory missing = commits.firstAfter(server.applied);
        if (missing == null) {
            return;
        }
        ServerId committer = missing.committedBy;
        ServerView clock = committer == null ? null : up.get(committer);
        if (clock != null && clock.localNanos() - missing.committedAtNanos > timeoutNanos) {
            throw Guarantee.I_LIVENESS.violation(
                    "server %s has applied up to %s, but %s was committed long ago", server, server.applied, missing);
        }
    }

    private void checkNoStuckProposal(TrackedServer leader, @Nullable ServerView view) {
        TxnHistory waiting = null;
        TxnHistory at = leader.disk.pendingHistory();
        while (!at.isCommitted()) {
            waiting = at;
            at = at.previous();
        }
        if (view != null && waiting != null && view.localNanos() - waiting.proposedAtNanos > timeoutNanos) {
            throw Guarantee.I_LIVENESS.violation(
                    "leader %s proposed %s long ago, but it is not committed", leader, waiting);
        }
    }

    private static List<String> details(Map<ServerId, TrackedServer> servers) {
        return servers.values().stream()
                .map(server -> server + ": " + server.detail)
                .toList();
    }
}
