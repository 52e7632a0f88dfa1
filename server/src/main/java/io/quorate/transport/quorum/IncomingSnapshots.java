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

/// The snapshots that a learner receives. One that breaks off is kept, as far as it was decoded, and offered to the
/// next leader, which may send the rest. Belongs to the event loop of the links.
public final class IncomingSnapshots {
    private final SnapshotReceiver.Reception reception;
    private final int maxBufferBytes;
    private @Nullable Transfer interrupted;
    private volatile SnapshotPart held = SnapshotPart.NONE;

    public IncomingSnapshots(SnapshotReceiver.Reception reception, int maxBufferBytes) {
        this.reception = reception;
        this.maxBufferBytes = maxBufferBytes;
    }

    /// What is to be sent for `message`: ACKEPOCH names the part that is kept. From any thread.
    public PeerMessage offering(PeerMessage message) {
        return message instanceof PeerMessage.AckEpoch ack
                ? new PeerMessage.AckEpoch(ack.lastZxid(), ack.currentEpoch(), held)
                : message;
    }

    /// Must hear all that leaders say: after other history, the kept snapshot might be older than what this server has
    /// acknowledged.
    ///
    /// @return what takes the stream that follows `message`; null if none does
    /// @throws MalformedException if the leader resumes a snapshot that is not kept here
    public @Nullable Transfer heard(PeerMessage.FromLeader message) {
        if (message instanceof PeerMessage.Diff || message instanceof PeerMessage.Trunc) {
            forget();
        }
        if (!(message instanceof PeerMessage.Snap snap)) {
            return null;
        }
        Transfer kept = interrupted;
        boolean fits = snap.held().equals(held) && snap.zxid().equals(held.zxid());
        forget();
        if (snap.held().isEmpty()) {
            return new Transfer(snap.zxid());
        }
        if (kept == null || !fits) {
            throw new MalformedException(
                    "the leader resumes a snapshot at " + snap.zxid() + " whose beginning this server does not have");
        }
        return kept;
    }

    /// Gives back the memory of what is kept.
    void forget() {
        interrupted = null;
        held = SnapshotPart.NONE;
    }

    /// One snapshot, over one link or several.
    public final class Transfer {
        private final Zxid zxid;
        private final SnapshotReceiver receiver;
        private final SnapshotDecoder decoder;
        private final CRC32C checksum = new CRC32C();
        private long receivedBytes;

        /// Not after damage, and not if the last link brought nothing: a leader whose stream begins differently would
        /// be asked for its rest again and again.
        private boolean resumable;

        private Transfer(Zxid zxid) {
            this.zxid = zxid;
            receiver = reception.begin(zxid);
            decoder = SnapshotDecoder.stream(receiver.sink(), maxBufferBytes);
        }

        /// As {@link SnapshotDecoder#feed}.
        public int feed(byte[] bytes, int offset, int length) {
            resumable = false;
            int taken = decoder.feed(bytes, offset, length);
            checksum.update(bytes, offset, taken);
            receivedBytes += taken;
            resumable = taken > 0 && !decoder.finished();
            return taken;
        }

        public boolean isFinished() {
            return decoder.finished();
        }

        public Event complete(LinkId link) {
            return receiver.complete(link);
        }

        /// The link has ended before the stream.
        public void interrupt() {
            if (resumable) {
                resumable = false;
                interrupted = this;
                held = new SnapshotPart(zxid, receivedBytes, (int) checksum.getValue());
            }
        }
    }
}
