package io.quorate.simulation.world;

import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.zab.quorum.Member;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Connects learners to their leader. A learner retries until its timeout, because the leader may finish its
/// election later than the learner.
final class Links {
    private static final long BETWEEN_TRIES_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Wish(ServerProcess learner, LinkId link) {}

    /// @param observes whether the learner connects to the observer master port of a follower
    private record Call(LinkId link, ServerId to, boolean observes, long untilNanos) {}

    private final World world;

    /// Connection attempts that were cancelled. Never iterated, so hash order cannot affect a run.
    private final Set<Wish> cancelled = new HashSet<>();

    private int snapshotsToBreak;

    Links(World world) {
        this.world = world;
    }

    void breakSnapshots(int count) {
        snapshotsToBreak = count;
    }

    /// Whether to break the snapshot transfer that starts now.
    boolean breaksSnapshot() {
        if (snapshotsToBreak == 0) {
            return false;
        }
        snapshotsToBreak--;
        world.count("fault: snapshot transfer broken");
        return true;
    }

    void dial(ServerProcess learner, Effect.DialLeader dial) {
        begin(learner, new Call(dial.link(), dial.leader(), false, untilNanos(dial.timeoutMillis())));
    }

    void dial(ServerProcess learner, Effect.DialObserverMaster dial) {
        begin(learner, new Call(dial.link(), dial.master(), true, untilNanos(dial.timeoutMillis())));
    }

    private long untilNanos(long timeoutMillis) {
        return world.timeline().nowNanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    private void begin(ServerProcess learner, Call call) {
        Member leader = Invariant.present(
                learner.configurations().member(call.to()),
                "cannot connect to server %s: its address is unknown",
                call.to());
        attempt(learner, call, leader);
    }

    void cancel(ServerProcess learner, LinkId link) {
        cancelled.add(new Wish(learner, link));
    }

    private void attempt(ServerProcess learner, Call call, Member member) {
        Machine leader = world.machine(call.to());
        Path there = world.path(learner.machine(), leader);
        world.timeline().after(2 * there.delayNanos(0), () -> {
            ServerProcess process = leader.process();
            if (learner.isGone() || cancelled.remove(new Wish(learner, call.link()))) {
                return;
            }
            boolean reachable =
                    !there.isCut() && !world.path(leader, learner.machine()).isCut();
            if (reachable
                    && process != null
                    && process.isAt(member)
                    && process.wires().accepts(call.observes())) {
                connect(learner, call.link(), process);
            } else if (world.timeline().nowNanos() < call.untilNanos()) {
                world.timeline().after(BETWEEN_TRIES_NANOS, () -> attempt(learner, call, member));
            } else {
                learner.post(new Event.LinkLost(call.link()));
            }
        });
    }

    private void connect(ServerProcess learner, LinkId link, ServerProcess leader) {
        LinkEnd near = new LinkEnd(learner, link, true, channel(learner, leader));
        LinkEnd far = new LinkEnd(leader, leader.wires().nextAccepted(), false, channel(leader, learner));
        LinkEnd.connect(near, far);
        learner.wires().add(near);
        leader.wires().add(far);
        leader.post(new Event.LearnerArrived(far.id()));
        learner.post(new Event.LeaderDialled(link));
    }

    private Channel channel(ServerProcess from, ServerProcess to) {
        return new Channel(world.timeline(), world.path(from.machine(), to.machine()));
    }
}
