package io.quorate.test.server;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.tree.Tree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The in-memory network between servers. Delivers messages in order and simulates partitions.
final class PeerNetwork {
    /// The interval between attempts to connect to a leader.
    private static final long REDIAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// One end of a link between a learner and a leader.
    private record End(ServerProcess server, LinkId link) {}

    private record Route(ServerProcess from, ServerProcess to) {}

    private final Timeline timeline;
    private final Map<ServerId, ServerProcess> servers = new LinkedHashMap<>();
    private final Map<End, End> links = new LinkedHashMap<>();

    /// The learner ends of links that are still connecting.
    private final Set<End> dialled = new HashSet<>();

    /// The latest undelivered election notification of each route.
    private final Map<Route, ElectionNotification> undelivered = new LinkedHashMap<>();

    /// The partition that each server is in. Absent servers are in partition 0.
    private final Map<ServerProcess, Integer> sides = new HashMap<>();

    private int partitions;
    private long accepted;

    PeerNetwork(Timeline timeline) {
        this.timeline = timeline;
    }

    void add(ServerProcess server) {
        servers.put(server.id(), server);
    }

    // ---- faults

    /// Puts the servers into a new partition, in which they can reach only each other.
    void partition(List<ServerProcess> apart) {
        partitions++;
        apart.forEach(server -> sides.put(server, partitions));
        for (ServerProcess server : servers.values()) {
            for (ServerProcess other : servers.values()) {
                if (!reach(server, other)) {
                    server.post(new Event.PeerLost(other.id()));
                }
            }
        }
        breakLinks((near, far) -> !reach(near.server(), far.server()));
    }

    void heal() {
        sides.clear();
        retry();
    }

    boolean reach(ServerProcess server, ServerProcess other) {
        return sides.getOrDefault(server, 0).equals(sides.getOrDefault(other, 0));
    }

    /// Resends the undelivered election notifications, after a server has started or a partition has healed.
    void retry() {
        Map<Route, ElectionNotification> late = new LinkedHashMap<>(undelivered);
        undelivered.clear();
        late.forEach((route, notification) -> tell(route, notification));
    }

    /// Closes the links of a killed server and notifies the servers that could reach it.
    void lose(ServerProcess gone) {
        undelivered.keySet().removeIf(route -> route.from() == gone);
        dialled.removeIf(end -> end.server() == gone);
        breakLinks((near, far) -> near.server() == gone || far.server() == gone);
        for (ServerProcess server : servers.values()) {
            if (server != gone && reach(server, gone)) {
                server.post(new Event.PeerLost(gone.id()));
            }
        }
    }

    // ---- elections

    void tell(ServerProcess from, ServerId to, ElectionNotification notification) {
        ServerProcess other = servers.get(to);
        if (other != null) {
            tell(new Route(from, other), notification);
        }
    }

    private void tell(Route route, ElectionNotification notification) {
        if (route.to().isRunning() && reach(route.from(), route.to())) {
            route.to().post(new Event.NotificationReceived(route.from().id(), notification));
        } else {
            undelivered.put(route, notification);
        }
    }

    // ---- links

    void dial(ServerProcess learner, Effect.DialLeader dial) {
        long untilNanos = timeline.nowNanos() + TimeUnit.MILLISECONDS.toNanos(dial.timeoutMillis());
        End near = new End(learner, dial.link());
        dialled.add(near);
        dial(near, servers.get(dial.leader()), untilNanos);
    }

    private void dial(End near, @Nullable ServerProcess leader, long untilNanos) {
        if (!dialled.contains(near)) {
            return;
        }
        if (leader != null && leader.acceptsLearners() && reach(near.server(), leader)) {
            dialled.remove(near);
            End far = new End(leader, new LinkId(++accepted));
            links.put(near, far);
            links.put(far, near);
            leader.post(new Event.LearnerArrived(far.link()));
            near.server().post(new Event.LeaderDialled(near.link()));
        } else if (timeline.nowNanos() < untilNanos) {
            near.server().in(REDIAL_NANOS, () -> dial(near, leader, untilNanos));
        } else {
            dialled.remove(near);
            near.server().post(new Event.LinkLost(near.link()));
        }
    }

    void send(ServerProcess from, LinkId link, PeerMessage message) {
        deliver(new End(from, link), to -> switch (message) {
            case PeerMessage.FromLearner fromLearner -> new Event.FromLearner(to, fromLearner);
            case PeerMessage.FromLeader fromLeader -> new Event.FromLeader(to, fromLeader);
        });
    }

    void sendSnapshot(ServerProcess from, LinkId link, Tree tree) {
        deliver(new End(from, link), to -> new Event.SnapshotReceived(to, tree));
    }

    private void deliver(End near, Function<LinkId, Event> event) {
        End far = links.get(near);
        if (far != null) {
            far.server().post(event.apply(far.link()));
        }
    }

    void drop(ServerProcess server, LinkId link) {
        End near = new End(server, link);
        End far = links.remove(near);
        dialled.remove(near);
        if (far != null) {
            links.remove(far);
            far.server().post(new Event.LinkLost(far.link()));
        }
    }

    private interface Fate {
        boolean isBroken(End near, End far);
    }

    private void breakLinks(Fate fate) {
        Map<End, End> all = new LinkedHashMap<>(links);
        all.forEach((near, far) -> {
            if (fate.isBroken(near, far)) {
                links.remove(near);
                near.server().post(new Event.LinkLost(near.link()));
            }
        });
    }
}
