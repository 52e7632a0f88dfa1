package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.peer.ControlPacket;
import io.quorate.protocol.peer.PacketReader;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Decodes the input of a link: a sequence of packets and, on a learner, a snapshot between two of them. The
/// snapshot's decoder gets all bytes until the snapshot ends. Owned by the link's event loop.
final class LinkReader {
    /// Clients ping several times per session timeout, which is rarely longer than this.
    private static final long CLIENT_ACTIVITY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final QuorumPort port;
    private final LinkId id;
    private final boolean toLeader;
    private final LinkTraffic traffic;

    private final ControlCopies copies;
    private final PacketReader packets;
    private final ReceiveBuffer unread = new ReceiveBuffer();
    private IncomingSnapshots.@Nullable Transfer incoming;

    /// Until when the learner is assumed to have clients, which may be waiting to see a commit.
    private long hasClientsUntilNanos = System.nanoTime();

    private volatile boolean peerReadsControl;
    private long token;

    /// The decoded events of the current read, which are posted together.
    private List<Event> events = new ArrayList<>();

    /// @param toLeader whether this side is the learner, which dials
    LinkReader(QuorumPort port, LinkId id, boolean toLeader, LinkTraffic traffic, ControlCopies copies) {
        this.copies = copies;
        this.port = port;
        this.id = id;
        this.toLeader = toLeader;
        this.traffic = traffic;
        packets = new PacketReader(port.settings().maxBufferBytes());
    }

    /// Consumes bytes from the socket, and posts the complete messages.
    void read(ByteBuf bytes, long nowNanos) {
        copies.onBytesRead(bytes.readableBytes(), nowNanos);
        unread.add(bytes);
        if (toLeader) {
            readFromLeader();
        } else {
            readFromLearner();
        }
        deliverCopies(false, nowNanos);
    }

    void deliverCopies(boolean isPaused, long nowNanos) {
        copies.deliver(id, isPaused, nowNanos, events::add);
        dispatch();
    }

    /// Thread-safe.
    boolean peerReadsControl() {
        return peerReadsControl;
    }

    /// From the peer's CONTROL packet; 0 if it has sent none.
    long token() {
        return token;
    }

    ReceiveBuffer unread() {
        return unread;
    }

    /// Consumes the decoded packet, and returns whether the replica gets it.
    private boolean take(PeerMessage message) {
        boolean isToken = ControlPacket.is(message);
        if (isToken) {
            token = ControlPacket.numberAt(unread.array(), unread.offset());
            copies.onOffered();
        }
        unread.take(packets.consumedBytes());
        return !isToken && copies.takeOriginal(message);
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

    private void dispatch() {
        if (!events.isEmpty()) {
            port.inbox().post(events);
            events = new ArrayList<>(events.size());
        }
    }

    private void readFromLeader() {
        while (unread.length() > 0 && (incoming == null || decodeSnapshot(incoming))) {
            PeerMessage.FromLeader message = packets.readFromLeader(unread.array(), unread.offset(), unread.length());
            if (message == null) {
                return;
            }
            if (take(message)) {
                incoming = port.incomingSnapshots().onLeaderMessage(message);
                events.add(new Event.FromLeader(id, message));
            }
        }
    }

    private void readFromLearner() {
        int received = 0;
        int requests = 0;
        boolean hasClients = false;
        PeerMessage.FromLearner message;
        while (token == 0
                && (message = packets.readFromLearner(unread.array(), unread.offset(), unread.length())) != null) {
            received += packets.consumedPackets();
            if (message instanceof PeerMessage.Forward) {
                requests++;
            } else {
                traffic.onReceived(message);
                hasClients |= showsClients(message);
            }
            if (ControlCopies.isSupportedBy(message)) {
                peerReadsControl = true;
            }
            if (take(message)) {
                events.add(new Event.FromLearner(id, message));
            }
        }
        traffic.countReceived(received, requests);
        if (hasClients || requests > 0) {
            hasClientsUntilNanos = System.nanoTime() + CLIENT_ACTIVITY_NANOS;
        }
    }

    /// A ping lists the learner's active sessions, and is usually empty.
    private static boolean showsClients(PeerMessage.FromLearner message) {
        return message instanceof PeerMessage.LearnerPing ping
                ? !ping.touched().isEmpty()
                : message instanceof PeerMessage.SessionMessage;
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
