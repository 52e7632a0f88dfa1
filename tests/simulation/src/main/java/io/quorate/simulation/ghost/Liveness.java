package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import io.quorate.simulation.report.Violation;
import io.quorate.simulation.world.ServerView;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks at the end of a run that the ensemble has recovered by itself.
final class Liveness {
    private static final String ID = "I-LIVENESS";

    private final Chain chain;
    private final Commits commits;
    private final long patienceNanos;

    /// @param patienceNanos the maximum time for a txn to be committed and applied on all servers
    Liveness(Chain chain, Commits commits, long patienceNanos) {
        this.chain = chain;
        this.commits = commits;
        this.patienceNanos = patienceNanos;
    }

    /// Ignores servers that are not members. A member may be down only if its disk was damaged.
    void check(Iterable<? extends ServerView> views, Map<ServerId, Subject> subjects) {
        Map<ServerId, ServerView> up = new TreeMap<>();
        Voters voters = chain.inForce();
        for (ServerView view : views) {
            if (voters.config().member(view.id()) == null) {
                continue;
            }
            Subject subject = subjects.get(view.id());
            if (view.isUp()) {
                up.put(view.id(), view);
            } else if (subject != null && !subject.isDamaged()) {
                throw new Violation(ID, "server %s is down: %s", view.id(), subject.whyDown());
            }
        }
        if (!voters.isQuorum(subjects.values(), subject -> up.containsKey(subject.id()))) {
            return;
        }
        Subject leader = null;
        for (ServerId id : up.keySet()) {
            Subject subject = subjects.get(id);
            if (subject != null && subject.isEstablished()) {
                if (leader != null) {
                    throw new Violation(ID, "servers %s and %s both lead", leader, subject);
                }
                leader = subject;
            }
        }
        if (leader == null) {
            throw new Violation(ID, "there is no leader: %s", details(subjects, up));
        }
        for (ServerView view : up.values()) {
            Subject subject = subjects.get(view.id());
            if (subject != null) {
                checkServes(view, leader, subjects, up);
                checkPlace(subject, voters.config());
                checkCaughtUp(subject, up);
            }
        }
        checkNothingWaits(leader, up.get(leader.id()));
    }

    private static void checkServes(
            ServerView view, Subject leader, Map<ServerId, Subject> subjects, Map<ServerId, ServerView> up) {
        Status status = view.status();
        if (!status.serving() || !status.phase().equals("broadcast")) {
            throw new Violation(
                    ID, "server %s does not serve: %s, its leader is %s", view.id(), details(subjects, up), leader);
        }
        if (status.epoch() != leader.epoch()) {
            throw new Violation(
                    ID, "server %s is in epoch %s, the leader in %s", view.id(), status.epoch(), leader.epoch());
        }
    }

    /// Each server's role must match the configuration.
    private static void checkPlace(Subject server, EnsembleConfig config) {
        boolean observes = server.state() == ServerState.OBSERVING;
        boolean leads = server.state() == ServerState.LEADING;
        if (observes != config.isObserver(server.id()) || (leads && !config.mayLead(server.id()))) {
            throw new Violation(
                    ID,
                    "server %s is %s, which contradicts the configuration [%s]",
                    server,
                    server.state(),
                    config.text());
        }
    }

    private void checkCaughtUp(Subject server, Map<ServerId, ServerView> up) {
        Past missing = commits.firstAfter(server.applied());
        if (missing == null) {
            return;
        }
        ServerId committer = missing.committedBy();
        ServerView clock = committer == null ? null : up.get(committer);
        if (clock != null && clock.localNanos() - missing.committedAtNanos() > patienceNanos) {
            throw new Violation(
                    ID,
                    "server %s has applied up to %s, but %s was committed long ago",
                    server,
                    server.applied(),
                    missing);
        }
    }

    private void checkNothingWaits(Subject leader, @Nullable ServerView view) {
        Past waiting = null;
        Past at = leader.shelf().ordered();
        while (!at.isCommitted()) {
            waiting = at;
            at = at.before();
        }
        if (view != null && waiting != null && view.localNanos() - waiting.proposedAtNanos() > patienceNanos) {
            throw new Violation(ID, "leader %s proposed %s long ago, but it is not committed", leader, waiting);
        }
    }

    private static String details(Map<ServerId, Subject> subjects, Map<ServerId, ServerView> up) {
        StringBuilder text = new StringBuilder();
        for (Subject subject : subjects.values()) {
            text.append(text.isEmpty() ? "" : ", ")
                    .append(subject)
                    .append(": ")
                    .append(up.containsKey(subject.id()) ? subject.detail() : "down");
        }
        return text.toString();
    }
}
