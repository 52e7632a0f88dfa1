package io.quorate.transport.quorum;

import io.quorate.model.Zxid;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.snapshot.SnapshotDecoder;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The snapshots that a learner receives. The decoded part of an interrupted snapshot is kept and offered to
/// the next leader, which may send the rest. Owned by the event loop of the links.
public final class IncomingSnapshots {
    private final SnapshotReceiver.Factory receiverFactory;
    private final int maxBufferBytes;
    private @Nullable Transfer interrupted;
    private volatile SnapshotPart received = SnapshotPart.NONE;

    public IncomingSnapshots(SnapshotReceiver.Factory receiverFactory, int maxBufferBytes) {
        this.receiverFactory = receiverFactory;
        this.maxBufferBytes = maxBufferBytes;
    }

    /// Adds the kept part of a snapshot to an ACKEPOCH; returns other messages unchanged. Thread-safe.
    public PeerMessage withReceivedPart(PeerMessage message) {
        return message instanceof PeerMessage.AckEpoch ack
                ? new PeerMessage.AckEpoch(ack.lastZxid(), ack.currentEpoch(), received, ack.needsSnapshot())
                : message;
    }

    /// Must be called for every message from a leader. After a DIFF or TRUNC, the kept snapshot might be older
    /// than txns that this server has acknowledged, so it is discarded.
    ///
    /// @return the receiver of the stream that follows `message`; null if no stream follows
    /// @throws MalformedException if the leader resumes a snapshot that is not kept here
    public @Nullable Transfer onLeaderMessage(PeerMessage.FromLeader message) {
        if (message instanceof PeerMessage.Diff || message instanceof PeerMessage.Trunc) {
            discard();
        }
        if (!(message instanceof PeerMessage.Snap snap)) {
            return null;
        }
        Transfer kept = interrupted;
        boolean fits = snap.received().equals(received) && snap.zxid().equals(received.zxid());
        discard();
        if (snap.received().isEmpty()) {
            return new Transfer(snap.zxid());
        }
        if (kept == null || !fits) {
            throw new MalformedException("the leader resumes a snapshot at " + snap.zxid()
                    + ", but this server does not have its first part");
        }
        return kept;
    }

    /// Discards the kept part and frees its memory.
    void discard() {
        interrupted = null;
        received = SnapshotPart.NONE;
    }

    /// The transfer of one snapshot, which may span several links.
    public final class Transfer {
        private final Zxid zxid;
        private final SnapshotReceiver receiver;
        private final SnapshotDecoder decoder;
        private final CRC32C checksum = new CRC32C();
        private long receivedBytes;

        /// False after damage, or if the last link delivered nothing. Otherwise a leader whose stream starts
        /// with different bytes would be asked for the rest again and again.
        private boolean resumable;

        private Transfer(Zxid zxid) {
            this.zxid = zxid;
            receiver = receiverFactory.begin(zxid);
            decoder = SnapshotDecoder.forStream(receiver.sink(), maxBufferBytes);
        }

        /// See {@link SnapshotDecoder#feed}.
        public int feed(byte[] bytes, int offset, int length) {
            resumable = false;
            int taken = decoder.feed(bytes, offset, length);
            checksum.update(bytes, offset, taken);
            receivedBytes += taken;
            resumable = taken > 0 && !decoder.isComplete();
            return taken;
        }

        public boolean isFinished() {
            return decoder.isComplete();
        }

        public Event complete(LinkId link) {
            return receiver.complete(link);
        }

        /// The link has closed before the end of the snapshot.
        public void interrupt() {
            if (resumable && receiver.mayBeKept()) {
                resumable = false;
                interrupted = this;
                received = new SnapshotPart(zxid, receivedBytes, (int) checksum.getValue());
            }
        }
    }
}
