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

/// The last txns of this server's history, without a hole, kept for learners that were away for a
/// moment. `minCount` are kept, and more while they are no larger than `maxBytes` together. Large
/// txns are fewer: only the very last one may exceed `limitBytes`.
///
/// They are kept as bytes, one behind the other. There are tens of thousands, and hardly any is
/// ever looked at again: as objects they would cost the collector more than everything else that a
/// txn leaves behind. Long ones stay in the array they came in: copying them would cost more.
public final class RecentTxns {
    private static final int PIECE_BYTES = 1 << 16;

    /// What is longer is a piece of its own.
    private static final int MOST_COPIED_BYTES = 1 << 11;

    private final int minCount;
    private final long maxBytes;
    private final long limitBytes;

    private final ArrayDeque<Piece> pieces = new ArrayDeque<>();

    /// The last piece that was forgotten, to be filled again: a new one would live just long enough to be carried
    /// about by the collector.
    private @Nullable Piece spare;

    private int count;
    private long bytes;
    private Zxid last = Zxid.UNKNOWN;

    /// Txns between the position and the limit of `bytes`, each behind its length; or one alone, without.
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
            throw Invariant.broken("txn %s leaves a hole in the history that ends at %s", txn, last);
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

    /// @throws java.util.NoSuchElementException if there is none
    public Zxid first() {
        Piece piece = pieces.getFirst();
        return piece.zxidAt(piece.first());
    }

    /// The last one that is not after `zxid`; {@link Zxid#ZERO} if all are.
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

    /// Those after `zxid`, oldest first.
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
