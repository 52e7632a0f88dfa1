package io.quorate.replica;

import com.sun.management.ThreadMXBean;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.peer.PacketReader;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.roles.Replica;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Drives a serving replica as a real server does, from bytes to bytes, and measures the allocation and the time.
/// Sockets and the log are reused buffers, so only the codecs, the events and the replica allocate.
final class MeteredServer {
    /// The frames of a client, each with its length prefix.
    record Connection(ConnectionId id, JuteWriter requests, JuteWriter replies) {}

    /// One end of a link. Its `output` is the `input` of the other end.
    record Link(LinkId id, boolean toLeader, JuteWriter input, JuteWriter output) {}

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    final Replica replica;

    private final List<Connection> connections = new ArrayList<>();
    private final Map<ConnectionId, Connection> connectionsById = new HashMap<>();
    private final List<Link> links = new ArrayList<>();
    private final Map<LinkId, Link> linksById = new HashMap<>();
    private final List<Event> events = new ArrayList<>();
    private final Effects effects = new Effects();
    private final PacketReader packets = new PacketReader(JuteReader.MAX_BUFFER_BYTES);
    private final JuteWriter log = new JuteWriter();
    private @Nullable Zxid unflushed;
    long allocatedBytes;
    long busyNanos;

    MeteredServer(Replica replica) {
        this.replica = replica;
    }

    Connection addConnection(ConnectionId id) {
        Connection connection = new Connection(id, new JuteWriter(), new JuteWriter());
        connections.add(connection);
        connectionsById.put(id, connection);
        return connection;
    }

    void addLink(Link link) {
        links.add(link);
        linksById.put(link.id(), link);
    }

    /// Processes all input as one batch. The txns of a batch are flushed before the next one.
    ///
    /// @return false if there was no input and no timer was due
    boolean runBatch(long nowNanos) {
        long beganNanos = System.nanoTime();
        long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        readInput();
        boolean hasWork = !events.isEmpty() || replica.wakeAtNanos() <= nowNanos;
        if (hasWork) {
            replica.step(new Event.Tick(nowNanos, nowNanos / 1_000_000), effects);
            replica.prefetch(events);
            // These loops use an index, as an iterator would be counted.
            for (int i = 0; i < events.size(); i++) {
                replica.step(events.get(i), i + 1 < events.size() ? events.get(i + 1) : null, effects);
            }
            events.clear();
            List<Effect> drained = effects.drain();
            for (int i = 0; i < drained.size(); i++) {
                execute(drained.get(i));
            }
        }
        allocatedBytes += THREADS.getCurrentThreadAllocatedBytes() - bytesBefore;
        busyNanos += System.nanoTime() - beganNanos;
        return hasWork;
    }

    private void readInput() {
        if (unflushed != null) {
            events.add(new Event.LogFlushed(unflushed));
            unflushed = null;
            log.reset();
        }
        for (int i = 0; i < links.size(); i++) {
            readPackets(links.get(i));
        }
        for (int i = 0; i < connections.size(); i++) {
            readRequests(connections.get(i));
        }
    }

    private void readPackets(Link link) {
        byte[] input = link.input().buffer();
        int end = link.input().size();
        for (int at = 0; at < end; at += packets.consumedBytes()) {
            events.add(
                    link.toLeader()
                            ? new Event.FromLeader(
                                    link.id(), Objects.requireNonNull(packets.readFromLeader(input, at, end - at)))
                            : new Event.FromLearner(
                                    link.id(), Objects.requireNonNull(packets.readFromLearner(input, at, end - at))));
        }
        link.input().reset();
    }

    private void readRequests(Connection connection) {
        JuteWriter input = connection.requests();
        for (int offset = 0; offset < input.size(); ) {
            int size = JuteReader.intAt(input.buffer(), offset);
            offset += Integer.BYTES;
            ClientCodec.RequestFrame frame = ClientCodec.readRequest(new JuteReader(input.buffer(), offset, size));
            offset += size;
            events.add(new Event.ClientRequest(connection.id(), frame.xid(), frame.request()));
        }
        input.reset();
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.SendToClient(ConnectionId id, var message) -> {
                JuteWriter replies =
                        Objects.requireNonNull(connectionsById.get(id)).replies();
                int begin = replies.beginBuffer();
                ClientCodec.writeMessage(message, replies);
                replies.endBuffer(begin);
            }
            case Effect.SendToPeer(LinkId id, PeerMessage message) ->
                PeerCodec.write(
                        message, Objects.requireNonNull(linksById.get(id)).output());
            case Effect.Append(LoggedTxn txn) -> {
                log.writeBuffer(txn.encoded());
                unflushed = txn.zxid();
            }
            case Effect.Progressed _, Effect.SendNotification _ -> {
                // These depend on the time, not on the number of operations.
            }
            default -> throw new IllegalStateException("unexpected effect under a steady load: " + effect);
        }
    }
}
