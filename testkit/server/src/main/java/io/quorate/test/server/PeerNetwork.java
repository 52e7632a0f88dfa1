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
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// The in-memory network between servers. Delivers messages in order, and simulates partitions and lag.
final class PeerNetwork {
    /// The interval between attempts to connect to a leader.
    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// One end of a link between a learner and a leader.
    private record End(InProcessServer server, LinkId link) {}

    private record Route(InProcessServer from, InProcessServer to) {}

    private final Timeline timeline;
    private final Faults faults;
    private final Map<ServerId, InProcessServer> servers = new LinkedHashMap<>();
    private final Map<End, End> links = new LinkedHashMap<>();

    /// The links of lagging followers, by their learner ends.
    private final Map<End, LaggingLink> lagging = new LinkedHashMap<>();

    /// The learner ends of links that are still connecting.
    private final Set<End> connecting = new HashSet<>();

    /// The latest undelivered election notification of each route.
    private final Map<Route, ElectionNotification> undelivered = new LinkedHashMap<>();

    /// The partition that each server is in. Absent servers are in partition 0.
    private final Map<InProcessServer, Integer> sides = new HashMap<>();

    private int partitions;
    private long accepted;

    PeerNetwork(Timeline timeline, Faults faults) {
        this.timeline = timeline;
        this.faults = faults;
    }

    void add(InProcessServer server) {
        servers.put(server.id(), server);
    }

    // ---- faults

    /// Puts the servers into a new partition, in which they can reach only each other.
    void partition(List<InProcessServer> members) {
        partitions++;
        members.forEach(server -> sides.put(server, partitions));
        for (InProcessServer server : servers.values()) {
            for (InProcessServer other : servers.values()) {
                if (!canReach(server, other)) {
                    server.post(new Event.PeerLost(other.id()));
                }
            }
        }
        breakLinks((local, remote) -> !canReach(local.server(), remote.server()));
    }

    void heal() {
        sides.clear();
        lagging.values().forEach(LaggingLink::catchUp);
        lagging.clear();
        resendNotifications();
    }

    boolean canReach(InProcessServer server, InProcessServer other) {
        return sides.getOrDefault(server, 0).equals(sides.getOrDefault(other, 0));
    }

    /// Resends the undelivered election notifications, after a server has started or a partition has healed.
    void resendNotifications() {
        Map<Route, ElectionNotification> pending = new LinkedHashMap<>(undelivered);
        undelivered.clear();
        pending.forEach((route, notification) -> sendNotification(route, notification));
    }

    /// Closes the links of a killed server and notifies the servers that could reach it.
    void onServerKilled(InProcessServer killed) {
        undelivered.keySet().removeIf(route -> route.from() == killed);
        connecting.removeIf(end -> end.server() == killed);
        breakLinks((local, remote) -> local.server() == killed || remote.server() == killed);
        for (InProcessServer server : servers.values()) {
            if (server != killed && canReach(server, killed)) {
                server.post(new Event.PeerLost(killed.id()));
            }
        }
    }

    // ---- elections

    void sendNotification(InProcessServer from, ServerId to, ElectionNotification notification) {
        InProcessServer other = servers.get(to);
        if (other != null) {
            sendNotification(new Route(from, other), notification);
        }
    }

    private void sendNotification(Route route, ElectionNotification notification) {
        if (route.to().isRunning() && canReach(route.from(), route.to())) {
            route.to().post(new Event.NotificationReceived(route.from().id(), notification));
        } else {
            undelivered.put(route, notification);
        }
    }

    // ---- links

    void connect(InProcessServer learner, Effect.ConnectToLeader request) {
        long untilNanos = timeline.nowNanos() + TimeUnit.MILLISECONDS.toNanos(request.timeoutMillis());
        End local = new End(learner, request.link());
        connecting.add(local);
        connect(local, servers.get(request.leader()), untilNanos);
    }

    private void connect(End local, @Nullable InProcessServer leader, long untilNanos) {
        if (!connecting.contains(local)) {
            return;
        }
        if (leader != null && leader.acceptsLearners() && canReach(local.server(), leader)) {
            connecting.remove(local);
            End remote = new End(leader, new LinkId(++accepted));
            links.put(local, remote);
            links.put(remote, local);
            leader.post(new Event.LearnerConnected(remote.link()));
            local.server().post(new Event.LeaderConnected(local.link()));
        } else if (timeline.nowNanos() < untilNanos) {
            local.server().schedule(RECONNECT_NANOS, () -> connect(local, leader, untilNanos));
        } else {
            connecting.remove(local);
            local.server().post(new Event.LinkLost(local.link()));
        }
    }

    void send(InProcessServer from, LinkId link, PeerMessage message) {
        End to = links.get(new End(from, link));
        if (to == null) {
            return;
        }
        switch (message) {
            case PeerMessage.FromLearner fromLearner -> to.server().post(new Event.FromLearner(to.link(), fromLearner));
            case PeerMessage.FromLeader fromLeader -> sendToLearner(to, fromLeader);
        }
    }

    private void sendToLearner(End to, PeerMessage.FromLeader message) {
        if (faults.lags(to.server().id()) && to.server().isServing()) {
            lagging.computeIfAbsent(to, end -> new LaggingLink(end.server(), end.link()))
                    .deliver(message);
        } else {
            to.server().post(new Event.FromLeader(to.link(), message));
        }
    }

    void sendSnapshot(InProcessServer from, LinkId link, Tree tree) {
        End to = links.get(new End(from, link));
        if (to != null) {
            to.server().post(new Event.SnapshotReceived(to.link(), tree));
        }
    }

    void drop(InProcessServer server, LinkId link) {
        End local = new End(server, link);
        End remote = links.remove(local);
        connecting.remove(local);
        if (remote != null) {
            links.remove(remote);
            lagging.keySet().retainAll(links.keySet());
            remote.server().post(new Event.LinkLost(remote.link()));
        }
    }

    private void breakLinks(BiPredicate<End, End> isBroken) {
        Map<End, End> all = new LinkedHashMap<>(links);
        all.forEach((local, remote) -> {
            if (isBroken.test(local, remote)) {
                links.remove(local);
                lagging.remove(local);
                local.server().post(new Event.LinkLost(local.link()));
            }
        });
    }
}
