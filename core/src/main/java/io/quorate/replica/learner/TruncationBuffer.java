package io.quorate.replica.learner;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Settings;
import java.util.ArrayDeque;

/// The leader's packets that arrive while the log is being truncated, when no txn may be appended.
public final class TruncationBuffer {
    private final long maxBytes;
    private final ArrayDeque<PeerMessage.FromLeader> packets = new ArrayDeque<>();
    private long bytes;

    /// Allows for a DIFF from the leader's txn cache, and the same amount of new txns.
    public TruncationBuffer(Settings settings) {
        maxBytes = 2 * settings.txnCacheBytes();
    }

    public void add(PeerMessage.FromLeader message) {
        packets.add(message);
        if (message instanceof PeerMessage.Proposal(LoggedTxn txn)) {
            bytes += txn.encoded().length;
        } else if (message instanceof PeerMessage.Inform(LoggedTxn txn)) {
            bytes += txn.encoded().length;
        }
    }

    /// If so, the learner reconnects and gets the txns again.
    public boolean hasOverflowed() {
        return bytes > maxBytes;
    }

    public boolean isEmpty() {
        return packets.isEmpty();
    }

    public PeerMessage.FromLeader removeFirst() {
        return packets.removeFirst();
    }
}
