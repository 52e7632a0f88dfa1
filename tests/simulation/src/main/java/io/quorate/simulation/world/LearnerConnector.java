package io.quorate.simulation.world;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.world.LinkEnd.SnapshotBreak;
import io.quorate.zab.quorum.Member;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Connects learners to their leader. A learner retries until its timeout, because the leader may finish its
/// election later than the learner. Behind a proxy, there is only one attempt: it succeeds, and the link then closes.
final class LearnerConnector {
    private static final long RETRY_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long PROXY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Attempt(ServerProcess learner, LinkId link) {}

    /// @param observes whether the learner connects to the observer master port of a follower
    private record Request(LinkId link, ServerId to, boolean observes, long untilNanos) {}

    private final World world;

    /// Connection attempts that were cancelled. Never iterated, so hash order cannot affect a run.
    private final Set<Attempt> cancelled = new HashSet<>();

    private Queue<SnapshotBreak> snapshotBreaks = new ArrayDeque<>();

    LearnerConnector(World world) {
        this.world = world;
    }

    /// Sets where each of the next snapshot transfers breaks.
    void breakSnapshots(SnapshotBreak... breaks) {
        snapshotBreaks = new ArrayDeque<>(List.of(breaks));
    }

    /// Where to break the snapshot transfer that starts now.
    SnapshotBreak nextSnapshotBreak() {
        SnapshotBreak next = snapshotBreaks.isEmpty() ? SnapshotBreak.NONE : snapshotBreaks.remove();
        if (next != SnapshotBreak.NONE) {
            world.count("fault: snapshot transfer broken");
        }
        return next;
    }

    void startConnecting(ServerProcess learner, LinkId link, ServerId to, boolean observes, long timeoutMillis) {
        long untilNanos = world.scheduler().nowNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Member leader = Invariant.requireNonNull(
                learner.configurations().member(to), "cannot connect to server %s: its address is unknown", to);
        attempt(learner, new Request(link, to, observes, untilNanos), leader);
    }

    void cancel(ServerProcess learner, LinkId link) {
        cancelled.add(new Attempt(learner, link));
    }

    private void attempt(ServerProcess learner, Request request, Member member) {
        Machine leader = world.machine(request.to());
        NetworkPath path = world.path(learner.machine(), leader);
        world.scheduler().after(2 * path.delayNanos(0), () -> {
            ServerProcess process = leader.process();
            if (learner.isStopped() || cancelled.remove(new Attempt(learner, request.link()))) {
                return;
            }
            boolean reachable =
                    !path.isCut() && !world.path(leader, learner.machine()).isCut();
            if (reachable
                    && process != null
                    && process.listensAt(member)
                    && process.connections().accepts(request.observes())) {
                connect(learner, request.link(), process);
            } else if (world.setting().proxies()) {
                acceptAndClose(learner, request.link(), reachable ? path.delayNanos(0) : PROXY_TIMEOUT_NANOS);
            } else if (world.scheduler().nowNanos() < request.untilNanos()) {
                world.scheduler().after(RETRY_INTERVAL_NANOS, () -> attempt(learner, request, member));
            } else {
                learner.post(new Event.LinkLost(request.link()));
            }
        });
    }

    private void acceptAndClose(ServerProcess learner, LinkId link, long afterNanos) {
        world.count("connection accepted only by a proxy");
        learner.post(new Event.LeaderConnected(link));
        world.scheduler().after(afterNanos, () -> {
            if (!cancelled.remove(new Attempt(learner, link))) {
                learner.post(new Event.LinkLost(link));
            }
        });
    }

    private void connect(ServerProcess learner, LinkId link, ServerProcess leader) {
        LinkEnd near = new LinkEnd(learner, link, true, world.scheduler(), path(learner, leader));
        LinkEnd far = new LinkEnd(
                leader, leader.connections().nextAccepted(), false, world.scheduler(), path(leader, learner));
        LinkEnd.connect(near, far);
        learner.connections().add(near);
        leader.connections().add(far);
        leader.post(new Event.LearnerConnected(far.id()));
        learner.post(new Event.LeaderConnected(link));
    }

    private NetworkPath path(ServerProcess from, ServerProcess to) {
        return world.path(from.machine(), to.machine());
    }
}
