package io.quorate.zab.synchronization;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The txn cache: the last txns of this server's history, without gaps, for learners that were briefly
/// disconnected. It keeps `minCount` txns, and more as long as the total is within `maxBytes`. `limitBytes` is a
/// hard limit that only a single txn may exceed.
///
/// The txns are stored serialized, in chunks. There are tens of thousands and few are ever read, so as objects
/// they would dominate the garbage collection cost of a write. Large txns keep their original array to avoid a
/// copy.
public final class RecentTxns {
    private static final int PIECE_BYTES = 1 << 16;

    /// A larger txn is not copied and becomes a chunk by itself.
    private static final int MOST_COPIED_BYTES = 1 << 11;

    private final int minCount;
    private final long maxBytes;
    private final long limitBytes;

    private final ArrayDeque<Piece> pieces = new ArrayDeque<>();

    /// The last evicted chunk, kept for reuse. A new chunk would live just long enough to be copied by the
    /// garbage collector.
    private @Nullable Piece spare;

    private int count;
    private long bytes;
    private Zxid last = Zxid.UNKNOWN;

    /// Length-prefixed txns between the position and the limit of `bytes`; or, if `single`, one txn without a prefix.
    private record Piece(ByteBuffer bytes, boolean alone) {
        int first() {
            return bytes.position();
        }

        int end() {
            return bytes.limit();
        }

        private int headBytes() {
            return alone ? 0 : Integer.BYTES;
        }

        private int lengthAt(int at) {
            return alone ? end() : bytes.getInt(at);
        }

        int next(int at) {
            return at + headBytes() + lengthAt(at);
        }

        Zxid zxidAt(int at) {
            return new Zxid(bytes.getLong(at + headBytes() + TxnCodec.ZXID_AT));
        }

        byte[] encodedAt(int at) {
            byte[] encoded = new byte[lengthAt(at)];
            bytes.get(at + headBytes(), encoded);
            return encoded;
        }

        boolean hasRoomFor(int length) {
            return !alone && bytes.capacity() - bytes.limit() >= length;
        }

        void add(byte[] encoded) {
            int end = bytes.limit();
            bytes.limit(end + Integer.BYTES + encoded.length)
                    .putInt(end, encoded.length)
                    .put(end + Integer.BYTES, encoded);
        }
    }

    public RecentTxns(int minCount, long maxBytes, long limitBytes) {
        this.minCount = minCount;
        this.maxBytes = maxBytes;
        this.limitBytes = limitBytes;
    }

    public void add(LoggedTxn txn) {
        if (!isEmpty() && !txn.zxid().follows(last)) {
            throw Invariant.broken("txn %s leaves a gap in the history that ends at %s", txn, last);
        }
        byte[] encoded = txn.encoded();
        if (encoded.length > MOST_COPIED_BYTES) {
            pieces.addLast(new Piece(ByteBuffer.wrap(encoded), true));
        } else {
            pieceFor(Integer.BYTES + encoded.length).add(encoded);
        }
        last = txn.zxid();
        count++;
        bytes += encoded.length;
        while ((count > minCount && bytes > maxBytes) || (count > 1 && bytes > limitBytes)) {
            forgetOldest();
        }
    }

    private Piece pieceFor(int length) {
        Piece piece = pieces.peekLast();
        if (piece == null || !piece.hasRoomFor(length)) {
            piece = emptyPiece();
            pieces.addLast(piece);
        }
        return piece;
    }

    private Piece emptyPiece() {
        Piece known = spare;
        if (known == null) {
            return new Piece(ByteBuffer.allocate(PIECE_BYTES).limit(0), false);
        }
        spare = null;
        known.bytes().position(0).limit(0);
        return known;
    }

    private void forgetOldest() {
        Piece piece = pieces.getFirst();
        int next = piece.next(piece.first());
        bytes -= piece.lengthAt(piece.first());
        count--;
        piece.bytes().position(next);
        if (next == piece.end()) {
            pieces.removeFirst();
            spare = piece.alone() ? spare : piece;
        }
    }

    public void clear() {
        pieces.clear();
        count = 0;
        bytes = 0;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /// @throws java.util.NoSuchElementException if the cache is empty
    public Zxid first() {
        Piece piece = pieces.getFirst();
        return piece.zxidAt(piece.first());
    }

    /// The last cached zxid that is not after `zxid`; {@link Zxid#ZERO} if there is none.
    public Zxid lastUpTo(Zxid zxid) {
        Zxid found = Zxid.ZERO;
        for (Piece piece : pieces) {
            for (int at = piece.first(); at < piece.end(); at = piece.next(at)) {
                Zxid one = piece.zxidAt(at);
                if (one.isAfter(zxid)) {
                    return found;
                }
                found = one;
            }
        }
        return found;
    }

    /// The cached txns after `zxid`, oldest first.
    public List<LoggedTxn> after(Zxid zxid) {
        List<LoggedTxn> txns = new ArrayList<>();
        for (Piece piece : pieces) {
            for (int at = piece.first(); at < piece.end(); at = piece.next(at)) {
                if (piece.zxidAt(at).isAfter(zxid)) {
                    txns.add(TxnCodec.decode(piece.encodedAt(at)));
                }
            }
        }
        return txns;
    }
}
