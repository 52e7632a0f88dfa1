package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.ReceiveBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Decodes the input of a link: a sequence of packets and, on a learner, a snapshot between two of them. The
/// snapshot's decoder gets all bytes until the snapshot ends. Owned by the link's event loop.
final class LinkReader {
    /// Clients ping several times per session timeout, which is rarely longer than this.
    private static final long CLIENT_ACTIVITY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// The allowance for the header and the auth ids of a packet, in addition to its data.
    private static final int MAX_OVERHEAD_BYTES = 1 << 20;

    private final QuorumPort port;
    private final LinkId id;
    private final boolean toLeader;
    private final LinkTraffic traffic;

    private final ReceiveBuffer unread = new ReceiveBuffer();
    private IncomingSnapshots.@Nullable Transfer incoming;

    /// The last ACK that has not been posted yet. ACKs are cumulative, so only the last of a consecutive run is
    /// posted.
    private PeerMessage.@Nullable Ack pendingAck;

    /// Until when the learner is assumed to have clients, which may be waiting to see a commit.
    private long hasClientsUntilNanos = System.nanoTime();

    /// The decoded events of the current read, which are posted together.
    private final List<Event> events = new ArrayList<>();

    /// @param toLeader whether this side is the learner, which dials
    LinkReader(QuorumPort port, LinkId id, boolean toLeader, LinkTraffic traffic) {
        this.port = port;
        this.id = id;
        this.toLeader = toLeader;
        this.traffic = traffic;
    }

    /// Consumes bytes from the socket, and posts the complete messages.
    void read(ByteBuf bytes) {
        unread.add(bytes);
        boolean more = true;
        while (more && unread.length() > 0) {
            more = incoming == null ? decodePacket() : decodeSnapshot(incoming);
        }
        addPendingAck();
        dispatch();
    }

    /// Whether a packet or a snapshot is only partly received.
    boolean hasPartialMessage() {
        return incoming != null || unread.length() > 0;
    }

    /// Reports that the link has closed.
    void end() {
        if (incoming != null) {
            port.keep(incoming);
            incoming = null;
        }
        events.add(new Event.LinkLost(id));
        dispatch();
    }

    boolean hasClients() {
        return System.nanoTime() - hasClientsUntilNanos < 0;
    }

    private void addPendingAck() {
        if (pendingAck != null) {
            events.add(new Event.FromLearner(id, pendingAck));
            pendingAck = null;
        }
    }

    private void dispatch() {
        if (!events.isEmpty()) {
            port.inbox().post(events);
            events.clear();
        }
    }

    /// Returns whether a complete packet was consumed.
    private boolean decodePacket() {
        int size = PeerCodec.sizeOfPacket(
                unread.array(),
                unread.offset(),
                unread.length(),
                port.settings().maxBufferBytes());
        int max = port.settings().maxBufferBytes() + MAX_OVERHEAD_BYTES;
        int atLeast = size < 0 ? unread.length() : size;
        if (atLeast > max) {
            throw new MalformedException("packet of more than " + max + " bytes, which is the limit");
        }
        if (size < 0 || size > unread.length()) {
            return false;
        }
        JuteReader packet = new JuteReader(unread.array(), unread.offset(), size);
        if (toLeader) {
            PeerMessage.FromLeader message = PeerCodec.readFromLeader(packet);
            unread.take(size);
            incoming = port.incomingSnapshots().onLeaderMessage(message);
            events.add(new Event.FromLeader(id, message));
        } else {
            PeerMessage.FromLearner message = PeerCodec.readFromLearner(packet);
            unread.take(size);
            traffic.onReceived(message);
            if (message instanceof PeerMessage.Ack ack && !ack.zxid().isEpochStart()) {
                pendingAck = ack;
            } else {
                noteClients(message);
                addPendingAck();
                events.add(new Event.FromLearner(id, message));
            }
        }
        return true;
    }

    private void noteClients(PeerMessage.FromLearner message) {
        // A ping lists the learner's active sessions, and is usually empty.
        boolean isIdle = message instanceof PeerMessage.LearnerPing ping
                && ping.touched().isEmpty();
        if (message instanceof PeerMessage.SessionMessage && !isIdle) {
            hasClientsUntilNanos = System.nanoTime() + CLIENT_ACTIVITY_NANOS;
        }
    }

    /// Returns whether the snapshot has ended, so that a packet may follow.
    private boolean decodeSnapshot(IncomingSnapshots.Transfer from) {
        unread.take(from.feed(unread.array(), unread.offset(), unread.length()));
        if (!from.isFinished()) {
            return false;
        }
        incoming = null;
        events.add(from.complete(id));
        return true;
    }
}
