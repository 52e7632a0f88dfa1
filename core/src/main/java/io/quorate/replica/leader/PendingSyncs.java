package io.quorate.replica.leader;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.LinkId;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The syncs that the leader has not answered yet. A sync waits until all earlier proposals are committed and the
/// leadership is confirmed, so that a deposed leader never answers. The leadership is confirmed when a quorum
/// answers a ping that was sent after the sync, or acknowledges a txn that was proposed after it. One round of
/// pings confirms all earlier syncs.
///
/// Confirmation by a txn matters for sessions that pipeline requests. A write after a sync may be committed
/// before any ping is answered, but must not be answered or become visible before the sync completes. A sync
/// therefore completes, at the latest, just before the first later txn.
///
/// A follower that forwards a sync thereby confirms that it still follows this leader. With three servers, the
/// two form a quorum and no ping is needed, which halves the latency between distant servers.
final class PendingSyncs {
    /// `from` is null for a client of the leader itself.
    private record Waiting(@Nullable LinkId from, Zxid after, long round) {}

    private final Supplier<Configurations> configurations;
    private final ServerId self;
    private final ArrayDeque<Waiting> own = new ArrayDeque<>();
    private final ArrayDeque<Waiting> others = new ArrayDeque<>();
    private final Map<LinkId, Long> awaitedPings = new HashMap<>();
    private long roundsBegun;
    private long roundsConfirmed;

    /// Set if the learners pinged in the current round no longer form a quorum, but the connected learners do.
    private boolean mustBeginAnew;

    /// @param configurations supplies the configurations whose quorums are currently required
    PendingSyncs(Supplier<Configurations> configurations, ServerId self) {
        this.configurations = configurations;
        this.self = self;
    }

    /// @param from null for a client of the leader itself
    void add(@Nullable Learner from, Zxid lastProposed) {
        if (from == null) {
            own.add(new Waiting(null, lastProposed, roundsBegun + 1));
        } else {
            long before = others.isEmpty() ? 0 : others.getLast().round();
            boolean confirmed = isQuorum(List.of(from), learner -> learner.isAtLeast(Learner.Stage.ACTIVE));
            others.add(new Waiting(from.link(), lastProposed, confirmed ? before : roundsBegun + 1));
        }
    }

    boolean isAwaited() {
        return !own.isEmpty() || !others.isEmpty();
    }

    /// Whether a round of pings should be sent now.
    boolean wantsRound() {
        return (roundsBegun == roundsConfirmed || mustBeginAnew) && (wantsRound(own) || wantsRound(others));
    }

    private boolean wantsRound(ArrayDeque<Waiting> waiting) {
        return !waiting.isEmpty() && waiting.getLast().round() > roundsConfirmed;
    }

    /// Records that a round was sent. `pings` has the number of the ping on each link.
    void begun(Map<LinkId, Long> pings) {
        roundsBegun++;
        mustBeginAnew = false;
        awaitedPings.clear();
        awaitedPings.putAll(pings);
    }

    /// Checks whether a quorum has answered the current round.
    void observe(Collection<Learner> learners) {
        if (roundsBegun == roundsConfirmed) {
            return;
        }
        if (isQuorum(learners, this::hasAnswered)) {
            roundsConfirmed = roundsBegun;
        }
        mustBeginAnew = roundsBegun != roundsConfirmed
                && !isQuorum(learners, learner -> awaitedPings.containsKey(learner.link()))
                && isQuorum(learners, learner -> learner.isAtLeast(Learner.Stage.ACTIVE));
    }

    private boolean hasAnswered(Learner learner) {
        Long awaited = awaitedPings.get(learner.link());
        return awaited != null && learner.pingsAnswered() >= awaited;
    }

    private boolean isQuorum(Collection<Learner> learners, Predicate<Learner> which) {
        List<ServerId> servers = new ArrayList<>();
        servers.add(self);
        for (Learner learner : learners) {
            if (learner.server() != null && which.test(learner)) {
                servers.add(learner.server());
            }
        }
        return configurations.get().isQuorum(servers);
    }

    /// Removes and counts the completed syncs of the leader's own clients. All txns up to `applied` are applied.
    int ownDone(Zxid applied) {
        return done(own, applied).size();
    }

    /// Removes and counts the syncs of the leader's own clients that must complete before `next` is applied.
    int ownDoneBefore(Zxid next) {
        return doneBefore(own, next).size();
    }

    /// Removes the completed syncs of learners and returns their links, in order. All txns up to `committed` are
    /// committed.
    List<LinkId> othersDone(Zxid committed) {
        return links(done(others, committed));
    }

    /// Removes the syncs of learners that must complete before the commit of `next` is sent, and returns their links.
    List<LinkId> othersDoneBefore(Zxid next) {
        return links(doneBefore(others, next));
    }

    private List<Waiting> done(ArrayDeque<Waiting> waiting, Zxid reached) {
        return removeWhile(
                waiting, sync -> sync.round() <= roundsConfirmed && sync.after().isAtMost(reached));
    }

    private static List<Waiting> doneBefore(ArrayDeque<Waiting> waiting, Zxid next) {
        return removeWhile(waiting, sync -> next.isAfter(sync.after()));
    }

    /// Runs after every event and for every txn, and the queue is usually empty.
    private static List<Waiting> removeWhile(ArrayDeque<Waiting> waiting, Predicate<Waiting> isDone) {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<Waiting> done = new ArrayList<>();
        while (!waiting.isEmpty() && isDone.test(waiting.getFirst())) {
            done.add(waiting.removeFirst());
        }
        return done;
    }

    private static List<LinkId> links(List<Waiting> done) {
        List<LinkId> links = new ArrayList<>(done.size());
        for (Waiting sync : done) {
            if (sync.from() != null) {
                links.add(sync.from());
            }
        }
        return links;
    }
}
