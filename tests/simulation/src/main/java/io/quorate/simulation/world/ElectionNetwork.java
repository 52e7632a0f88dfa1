package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.replica.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The election connections between servers. A broken connection loses the notifications in flight. After a
/// reconnect the last notification is resent, so it may arrive twice.
final class ElectionNetwork {
    private static final long RECONNECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    private final World world;
    private final Map<String, Connection> connections = new TreeMap<>();

    ElectionNetwork(World world) {
        this.world = world;
    }

    void sendNotification(Machine from, ServerId to, ElectionNotification notification) {
        between(from, world.machine(to)).sendNotification(ElectionCodec.write(notification));
    }

    private Connection between(Machine from, Machine to) {
        return connections.computeIfAbsent(from.id() + ">" + to.id(), name -> new Connection(name, from, to));
    }

    /// Breaks the connections between two servers.
    void breakConnections(Machine one, Machine other) {
        between(one, other).disconnect();
        between(other, one).disconnect();
    }

    /// Closes the connections of a process that has ended.
    void onStopped(Machine machine) {
        for (Connection connection : connections.values()) {
            if (connection.from == machine) {
                connection.lastNotification = null;
                connection.disconnect();
            } else if (connection.to == machine) {
                connection.disconnect();
            }
        }
    }

    /// Whether either server can connect to the other. One connection serves both directions.
    static boolean canConnect(Machine one, Machine other) {
        ServerProcess first = one.process();
        ServerProcess second = other.process();
        return first != null && second != null && (first.canReach(second) || second.canReach(first));
    }

    /// Whether the server can learn the current ports from a server that has them, perhaps through others that were
    /// also down when the ports changed. A server does not contact observers.
    static boolean reachesCurrentPorts(Machine machine, World world) {
        List<Machine> reached = new ArrayList<>(List.of(machine));
        for (int i = 0; i < reached.size(); i++) {
            Machine from = reached.get(i);
            for (Machine other : world.machines()) {
                if (!reached.contains(other) && from.configurations().isVoter(other.id()) && canConnect(from, other)) {
                    reached.add(other);
                }
            }
        }
        long newest = world.operatorView().newest().version();
        return reached.stream()
                .anyMatch(other ->
                        other != machine && other.configurations().current().version() == newest);
    }

    private final class Connection {
        private final Machine from;
        private final Machine to;
        private final NetworkPath path;
        private final RandomGenerator random;
        private byte @Nullable [] lastNotification;
        private @Nullable Channel channel;
        private boolean reconnecting;

        Connection(String name, Machine from, Machine to) {
            this.from = from;
            this.to = to;
            this.path = world.path(from, to);
            this.random = world.randomStreams().stream("election " + name);
        }

        void sendNotification(byte[] notification) {
            lastNotification = notification;
            if (channel != null) {
                send(channel, notification);
            } else {
                reconnect(random.nextLong(RECONNECTION_NANOS / 50));
            }
        }

        private void send(Channel through, byte[] notification) {
            through.send(
                    notification.length,
                    () -> post(new Event.NotificationReceived(from.id(), ElectionCodec.read(notification))));
        }

        void disconnect() {
            if (channel != null) {
                channel.breakOff();
                channel = null;
                world.scheduler().after(random.nextLong(RECONNECTION_NANOS), () -> post(new Event.PeerLost(from.id())));
            }
            if (lastNotification != null) {
                reconnect(random.nextLong(RECONNECTION_NANOS));
            }
        }

        private void post(Event event) {
            ServerProcess process = to.process();
            if (process != null) {
                process.post(event);
            }
        }

        private void reconnect(long delayNanos) {
            if (!reconnecting) {
                reconnecting = true;
                world.scheduler().after(delayNanos, this::tryToReconnect);
            }
        }

        private void tryToReconnect() {
            reconnecting = false;
            byte[] notification = lastNotification;
            if (channel != null || notification == null || !from.isUp()) {
                return;
            }
            if (canConnect(from, to) && !path.isCut() && !world.path(to, from).isCut()) {
                channel = new Channel(world.scheduler(), path);
                send(channel, notification);
            } else {
                reconnect(RECONNECTION_NANOS + random.nextLong(RECONNECTION_NANOS));
            }
        }
    }
}
