package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// What arrives on a link: packets one after the other, and at a learner a snapshot between two of them. While one is
/// being received, bytes go to its decoder until that has seen the end. Belongs to the event loop of the link.
final class LinkReader {
    /// Clients say something several times within their timeout, and that is seldom longer.
    private static final long CLIENTS_REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// A packet may be this much longer than its data: header and identities.
    private static final int MAX_BESIDE_DATA_BYTES = 1 << 20;

    private final QuorumPort port;
    private final LinkId id;
    private final boolean toLeader;
    private final LinkTraffic traffic;

    private final ReceiveBuffer unread = new ReceiveBuffer();
    private IncomingSnapshots.@Nullable Transfer incoming;

    /// The last acknowledgement that was read, until something else follows. A learner acknowledges in order, so of
    /// many that come together one says it all.
    private PeerMessage.@Nullable Ack acknowledged;

    /// Until when the learner is taken to have clients. Some may read, or watch for what is committed.
    private long hasClientsUntilNanos = System.nanoTime();

    /// What was read and has not been passed on yet: many packets come with one read, and go on together.
    private final List<Event> heard = new ArrayList<>();

    /// @param toLeader whether this side is the learner and has dialled
    LinkReader(QuorumPort port, LinkId id, boolean toLeader, LinkTraffic traffic) {
        this.port = port;
        this.id = id;
        this.toLeader = toLeader;
        this.traffic = traffic;
    }

    /// Takes in what was read from the socket, and passes on what is whole.
    void read(ByteBuf bytes) {
        unread.add(bytes);
        boolean more = true;
        while (more && unread.length() > 0) {
            more = incoming == null ? understandPacket() : understandSnapshot(incoming);
        }
        hearAcknowledged();
        passOn();
    }

    /// Whether more has to come before something is whole.
    boolean isInTheMiddle() {
        return incoming != null || unread.length() > 0;
    }

    /// The link is gone.
    void end() {
        if (incoming != null) {
            port.keep(incoming);
            incoming = null;
        }
        heard.add(new Event.LinkLost(id));
        passOn();
    }

    boolean hasClients() {
        return System.nanoTime() - hasClientsUntilNanos < 0;
    }

    private void hearAcknowledged() {
        if (acknowledged != null) {
            heard.add(new Event.FromLearner(id, acknowledged));
            acknowledged = null;
        }
    }

    private void passOn() {
        if (!heard.isEmpty()) {
            port.inbox().post(heard);
            heard.clear();
        }
    }

    /// Whether there was a whole packet.
    private boolean understandPacket() {
        int size = PeerCodec.sizeOfPacket(
                unread.array(),
                unread.offset(),
                unread.length(),
                port.settings().maxBufferBytes());
        int max = port.settings().maxBufferBytes() + MAX_BESIDE_DATA_BYTES;
        int atLeast = size < 0 ? unread.length() : size;
        if (atLeast > max) {
            throw new MalformedException("packet of more than " + max + " bytes, the most that is accepted");
        }
        if (size < 0 || size > unread.length()) {
            return false;
        }
        JuteReader packet = new JuteReader(unread.array(), unread.offset(), size);
        if (toLeader) {
            PeerMessage.FromLeader message = PeerCodec.readFromLeader(packet);
            unread.take(size);
            incoming = port.incomingSnapshots().heard(message);
            heard.add(new Event.FromLeader(id, message));
        } else {
            PeerMessage.FromLearner message = PeerCodec.readFromLearner(packet);
            unread.take(size);
            traffic.heard(message);
            if (message instanceof PeerMessage.Ack ack && !ack.zxid().isEpochStart()) {
                acknowledged = ack;
            } else {
                noteClients(message);
                hearAcknowledged();
                heard.add(new Event.FromLearner(id, message));
            }
        }
        return true;
    }

    private void noteClients(PeerMessage.FromLearner message) {
        // A ping says which sessions were heard of: mostly none.
        boolean isIdle = message instanceof PeerMessage.LearnerPing ping
                && ping.touched().isEmpty();
        if (message instanceof PeerMessage.OfSessions && !isIdle) {
            hasClientsUntilNanos = System.nanoTime() + CLIENTS_REMEMBERED_NANOS;
        }
    }

    /// Whether the snapshot has ended, so that a packet may follow.
    private boolean understandSnapshot(IncomingSnapshots.Transfer from) {
        unread.take(from.feed(unread.array(), unread.offset(), unread.length()));
        if (!from.isFinished()) {
            return false;
        }
        incoming = null;
        heard.add(from.complete(id));
        return true;
    }
}
