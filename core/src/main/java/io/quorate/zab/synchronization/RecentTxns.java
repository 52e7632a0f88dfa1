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
    private static final int CHUNK_BYTES = 1 << 16;

    /// A larger txn is not copied and becomes a chunk by itself.
    private static final int MAX_COPIED_BYTES = 1 << 11;

    private final int minCount;
    private final long maxBytes;
    private final long limitBytes;

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

    /// The last evicted chunk, kept for reuse. A new chunk would live just long enough to be copied by the
    /// garbage collector.
    private @Nullable Chunk spare;

    private int count;
    private long bytes;
    private Zxid last = Zxid.UNKNOWN;

    /// Length-prefixed txns between the position and the limit of `bytes`; or, if `single`, one txn without a prefix.
    private record Chunk(ByteBuffer bytes, boolean single) {
        int first() {
            return bytes.position();
        }

        int end() {
            return bytes.limit();
        }

        private int prefixBytes() {
            return single ? 0 : Integer.BYTES;
        }

        private int lengthAt(int at) {
            return single ? end() : bytes.getInt(at);
        }

        int next(int at) {
            return at + prefixBytes() + lengthAt(at);
        }

        Zxid zxidAt(int at) {
            return new Zxid(bytes.getLong(at + prefixBytes() + TxnCodec.ZXID_OFFSET));
        }

        byte[] encodedAt(int at) {
            byte[] encoded = new byte[lengthAt(at)];
            bytes.get(at + prefixBytes(), encoded);
            return encoded;
        }

        boolean hasRoomFor(int length) {
            return !single && bytes.capacity() - bytes.limit() >= length;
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
            throw Invariant.violation("txn %s leaves a gap in the history that ends at %s", txn, last);
        }
        byte[] encoded = txn.encoded();
        if (encoded.length > MAX_COPIED_BYTES) {
            trimLastChunk();
            chunks.addLast(new Chunk(ByteBuffer.wrap(encoded), true));
        } else {
            chunkFor(Integer.BYTES + encoded.length).add(encoded);
        }
        last = txn.zxid();
        count++;
        bytes += encoded.length;
        while ((count > minCount && bytes > maxBytes) || (count > 1 && bytes > limitBytes)) {
            evictOldest();
        }
    }

    /// Otherwise each small txn between two large ones would keep a whole chunk, which no limit counts.
    private void trimLastChunk() {
        Chunk open = chunks.peekLast();
        if (open != null && !open.single() && open.bytes().capacity() == CHUNK_BYTES) {
            byte[] used = new byte[open.end() - open.first()];
            open.bytes().get(open.first(), used);
            chunks.removeLast();
            chunks.addLast(new Chunk(ByteBuffer.wrap(used), false));
            spare = open;
        }
    }

    /// The size of the arrays that hold the txns.
    long allocatedBytes() {
        return chunks.stream().mapToLong(chunk -> chunk.bytes().capacity()).sum();
    }

    private Chunk chunkFor(int length) {
        Chunk chunk = chunks.peekLast();
        if (chunk == null || !chunk.hasRoomFor(length)) {
            chunk = emptyChunk();
            chunks.addLast(chunk);
        }
        return chunk;
    }

    private Chunk emptyChunk() {
        Chunk reused = spare;
        if (reused == null) {
            return new Chunk(ByteBuffer.allocate(CHUNK_BYTES).limit(0), false);
        }
        spare = null;
        reused.bytes().position(0).limit(0);
        return reused;
    }

    private void evictOldest() {
        Chunk chunk = chunks.getFirst();
        int next = chunk.next(chunk.first());
        bytes -= chunk.lengthAt(chunk.first());
        count--;
        chunk.bytes().position(next);
        if (next == chunk.end()) {
            chunks.removeFirst();
            spare = chunk.single() || chunk.bytes().capacity() != CHUNK_BYTES ? spare : chunk;
        }
    }

    public void clear() {
        chunks.clear();
        count = 0;
        bytes = 0;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /// @throws java.util.NoSuchElementException if the cache is empty
    public Zxid first() {
        Chunk chunk = chunks.getFirst();
        return chunk.zxidAt(chunk.first());
    }

    /// The last cached zxid that is not after `zxid`; {@link Zxid#ZERO} if there is none.
    public Zxid lastUpTo(Zxid zxid) {
        Zxid found = Zxid.ZERO;
        for (Chunk chunk : chunks) {
            for (int at = chunk.first(); at < chunk.end(); at = chunk.next(at)) {
                Zxid current = chunk.zxidAt(at);
                if (current.isAfter(zxid)) {
                    return found;
                }
                found = current;
            }
        }
        return found;
    }

    /// The cached txns after `zxid`, oldest first.
    public List<LoggedTxn> after(Zxid zxid) {
        List<LoggedTxn> txns = new ArrayList<>();
        for (Chunk chunk : chunks) {
            for (int at = chunk.first(); at < chunk.end(); at = chunk.next(at)) {
                if (chunk.zxidAt(at).isAfter(zxid)) {
                    txns.add(TxnCodec.decode(chunk.encodedAt(at)));
                }
            }
        }
        return txns;
    }
}
