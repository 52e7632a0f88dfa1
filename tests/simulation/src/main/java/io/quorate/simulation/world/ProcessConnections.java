package io.quorate.simulation.world;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.runtime.disk.MissedTxns;
import io.quorate.runtime.disk.TreeReceiver;
import io.quorate.transport.quorum.IncomingSnapshots;
import io.quorate.tree.TreeBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// The connections of one process, to peers and from clients.
final class ProcessConnections {
    private static final long NOTICE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LATE_NOTICE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final World world;
    private final ServerProcess process;
    private final Map<LinkId, LinkEnd> links = new TreeMap<>(Comparator.comparingLong(LinkId::value));
    private final Map<ConnectionId, ClientConnection> clients =
            new TreeMap<>(Comparator.comparingLong(ConnectionId::value));
    private final IncomingSnapshots snapshots =
            new IncomingSnapshots(zxid -> new TreeReceiver(zxid, new TreeBuilder()), JuteReader.MAX_BUFFER_BYTES);
    boolean acceptsLearners;
    boolean acceptsObservers;
    private long lastAccepted;

    ProcessConnections(World world, ServerProcess process) {
        this.world = world;
        this.process = process;
    }

    // ---- peers

    /// @param observers true for the observer master port, false for the quorum port
    boolean accepts(boolean observers) {
        return observers ? acceptsObservers : acceptsLearners;
    }

    IncomingSnapshots snapshots() {
        return snapshots;
    }

    LinkId nextAccepted() {
        return new LinkId(++lastAccepted);
    }

    void add(LinkEnd end) {
        links.put(end.id(), end);
    }

    void forget(LinkId link) {
        links.remove(link);
    }

    List<LinkEnd> links() {
        return List.copyOf(links.values());
    }

    void send(LinkId link, PeerMessage message) {
        LinkEnd end = links.get(link);
        if (end != null) {
            end.send(snapshots.withReceivedPart(message));
        }
    }

    void sendSnapshot(Effect.SendSnapshot order) {
        LinkEnd end = links.get(order.link());
        if (end != null) {
            end.sendSnapshot(order, world.links().nextSnapshotBreak());
        }
    }

    void sendLog(LinkId link, MissedTxns txns) {
        LinkEnd end = links.get(link);
        if (end != null) {
            end.sendLog(world, txns);
        }
    }

    void drop(LinkId link) {
        LinkEnd end = links.get(link);
        if (end == null) {
            world.links().cancel(process, link);
        } else {
            end.close();
        }
    }

    // ---- clients

    void add(ClientConnection wire) {
        clients.put(wire.id(), wire);
    }

    boolean has(ClientConnection wire) {
        return clients.get(wire.id()) == wire;
    }

    void forget(ClientConnection wire) {
        clients.remove(wire.id());
    }

    List<ClientConnection> clients() {
        return List.copyOf(clients.values());
    }

    void sendToClient(ConnectionId connection, ServerMessage message) {
        ClientConnection wire = clients.get(connection);
        if (wire != null) {
            wire.send(message);
        }
    }

    void pause(ConnectionId connection, long untilNanos) {
        ClientConnection wire = clients.get(connection);
        if (wire != null) {
            world.count("connection paused by a limit");
            wire.pause(untilNanos);
        }
    }

    void closeClient(ConnectionId connection) {
        ClientConnection wire = clients.remove(connection);
        if (wire != null) {
            wire.closeFromServer();
        }
    }

    // ---- shutdown

    /// After a kill, the operating system closes the sockets but may drop buffered data. After a power failure,
    /// the other side notices late, or only through its timeout.
    void end(boolean powerLost) {
        RandomGenerator random = process.machine().random();
        for (LinkEnd end : links()) {
            LinkEnd far = end.far();
            if (!powerLost && random.nextBoolean()) {
                end.close();
            } else {
                end.breakOff();
                notifyLater(random, powerLost, far::lost);
            }
        }
        for (ClientConnection wire : clients()) {
            if (!powerLost && random.nextBoolean()) {
                closeClient(wire.id());
            } else {
                wire.breakOff();
                notifyLater(random, powerLost, wire::lost);
            }
        }
        links.clear();
        clients.clear();
    }

    private void notifyLater(RandomGenerator random, boolean powerLost, Runnable lost) {
        if (!powerLost) {
            world.scheduler().after(random.nextLong(NOTICE_NANOS), lost);
        } else if (random.nextBoolean()) {
            world.scheduler().after(random.nextLong(LATE_NOTICE_NANOS), lost);
        } else {
            world.count("half-open connection");
        }
    }
}
