package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ReferenceCountUtil;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.ControlPacket;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import java.util.ArrayList;
import java.util.List;

/// The output of one batch of effects on one link. The replica thread fills it; the next owner must deliver or
/// release it.
final class PacketBatch {
    private static final int PIECE_BYTES = 64 << 10;

    /// Encoded packets ({@link ByteBuf}) and {@link LongMessage}s, in the order of sending.
    private final List<Object> pieces = new ArrayList<>(1);

    /// The packets that are not in a piece yet. Thousands of small writes are cheaper to an array than to a
    /// `ByteBuf`.
    private final JuteWriter scratch;

    private boolean urgent;
    private int count;
    private long bytes;
    private final List<PeerMessage> control = new ArrayList<>();
    private boolean offersControl;

    /// @param scratch a buffer that the next batch reuses
    PacketBatch(JuteWriter scratch) {
        this.scratch = scratch;
    }

    void add(PeerMessage message) {
        // A COMMIT is not urgent for a learner that has logged the proposal, unless one of its clients is waiting.
        urgent |= !(message instanceof PeerMessage.Commit);
        count++;
        if (ControlCopies.isControl(message)) {
            control.add(message);
        }
        PeerCodec.write(message, scratch);
        if (scratch.size() >= PIECE_BYTES) {
            pack();
        }
    }

    void add(LongMessage message) {
        urgent = true;
        pack();
        pieces.add(message);
    }

    void offerControl(long token) {
        offersControl = true;
        ControlPacket.write(token, scratch);
    }

    void copyInto(ControlCopies copies, long nowNanos) {
        if (offersControl) {
            copies.onOffered();
        }
        copies.onBytesSent(bytes, nowNanos);
        control.forEach(message -> copies.onSent(message, nowNanos));
    }

    /// Moves the packets from the scratch buffer into a piece.
    void pack() {
        if (scratch.size() > 0) {
            pieces.add(ByteBufAllocator.DEFAULT.buffer(scratch.size()).writeBytes(scratch.buffer(), 0, scratch.size()));
            bytes += scratch.size();
            scratch.reset();
        }
    }

    boolean isEmpty() {
        return pieces.isEmpty() && scratch.size() == 0;
    }

    /// The number of packets, without those of long messages.
    int count() {
        return count;
    }

    boolean isUrgent() {
        return urgent;
    }

    List<Object> pieces() {
        return pieces;
    }

    /// Discards the batch without sending it.
    void release() {
        pieces.forEach(ReferenceCountUtil::release);
    }
}
