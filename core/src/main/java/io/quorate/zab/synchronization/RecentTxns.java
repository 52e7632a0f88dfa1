package io.quorate.zab.synchronization;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The txn cache: the last txns of this server's history, without gaps, for learners that were briefly
/// disconnected. It keeps `minCount` txns, and more as long as the total is within `maxBytes`. `limitBytes` is a
/// hard limit that only a single txn may exceed, or those that {@link #keepAtLeast} asks for.
///
/// The txns are stored serialized, in chunks. There are tens of thousands and few are ever read, so as objects
/// they would dominate the garbage collection cost of a write. Large txns keep their original array to avoid a
/// copy.
public final class RecentTxns {
    private static final int CHUNK_BYTES = 1 << 16;

    /// A larger txn is not copied and becomes a chunk by itself.
    private static final int MAX_COPIED_BYTES = 1 << 11;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final int minCount;
    private final long maxBytes;
    private final long limitBytes;

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();

    /// The array of the last evicted chunk, kept for reuse. A new one would live just long enough to be copied by the
    /// garbage collector.
    private byte @Nullable [] spare;

    private int keptCount;
    private int count;
    private long bytes;
    private Zxid last = Zxid.UNKNOWN;

    /// Length-prefixed txns between `first` and `end`; or, if `single`, one txn without a prefix.
    private static final class Chunk {
        final byte[] array;
        final boolean single;
        int first;
        int end;
        int count;

        /// The size of the txns without their prefixes, and that of the last one.
        int txnBytes;

        int lastBytes;

        Chunk(byte[] array, boolean single) {
            this.array = array;
            this.single = single;
        }

        static Chunk of(byte[] encoded) {
            Chunk chunk = new Chunk(encoded, true);
            chunk.added(encoded.length);
            return chunk;
        }

        private int prefixBytes() {
            return single ? 0 : Integer.BYTES;
        }

        int lengthAt(int at) {
            return single ? end : (int) INT.get(array, at);
        }

        int next(int at) {
            return at + prefixBytes() + lengthAt(at);
        }

        Zxid zxidAt(int at) {
            return new Zxid(ByteBuffer.wrap(array).getLong(at + prefixBytes() + TxnCodec.ZXID_OFFSET));
        }

        byte[] encodedAt(int at) {
            return Arrays.copyOfRange(array, at + prefixBytes(), next(at));
        }

        boolean hasRoomFor(int length) {
            return array.length - end >= length;
        }

        void add(byte[] encoded) {
            INT.set(array, end, encoded.length);
            System.arraycopy(encoded, 0, array, end + Integer.BYTES, encoded.length);
            added(encoded.length);
        }

        private void added(int length) {
            end += prefixBytes() + length;
            count++;
            txnBytes += length;
            lastBytes = length;
        }

        /// @return the size of the removed txn
        int removeFirst() {
            int length = lengthAt(first);
            first = next(first);
            count--;
            txnBytes -= length;
            return length;
        }

        /// A copy without free space.
        Chunk trimmed() {
            Chunk copy = new Chunk(Arrays.copyOfRange(array, first, end), false);
            copy.end = end - first;
            copy.count = count;
            copy.txnBytes = txnBytes;
            copy.lastBytes = lastBytes;
            return copy;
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
            chunks.addLast(Chunk.of(encoded));
        } else {
            chunkFor(Integer.BYTES + encoded.length).add(encoded);
        }
        last = txn.zxid();
        count++;
        bytes += encoded.length;
        evictChunks();
    }

    /// Keeps the newest `txns` whatever their size, until the next call.
    public void keepAtLeast(int txns) {
        keptCount = txns;
    }

    private boolean exceedsLimits(int txns, long txnBytes) {
        return txns > keptCount && ((txns > minCount && txnBytes > maxBytes) || (txns > 1 && txnBytes > limitBytes));
    }

    /// Evicts the chunks in which even the last txn is beyond the limits. This reads none of their bytes, which
    /// have long left the processor's cache.
    private void evictChunks() {
        Chunk oldest = chunks.peekFirst();
        while (oldest != null && exceedsLimits(count - oldest.count + 1, bytes - oldest.txnBytes + oldest.lastBytes)) {
            chunks.removeFirst();
            count -= oldest.count;
            bytes -= oldest.txnBytes;
            if (!oldest.single && oldest.array.length == CHUNK_BYTES) {
                spare = oldest.array;
            }
            oldest = chunks.peekFirst();
        }
    }

    /// Evicts all txns beyond the limits. Each query begins with this.
    private void evictTxns() {
        // Whole chunks can be beyond the limits if fewer txns are kept than at the last addition.
        evictChunks();
        while (exceedsLimits(count, bytes)) {
            bytes -= chunks.getFirst().removeFirst();
            count--;
        }
    }

    /// Otherwise each small txn between two large ones would keep a whole chunk, which no limit counts.
    private void trimLastChunk() {
        Chunk open = chunks.peekLast();
        if (open != null && !open.single && open.array.length == CHUNK_BYTES) {
            chunks.removeLast();
            chunks.addLast(open.trimmed());
            spare = open.array;
        }
    }

    /// The size of the arrays that hold the txns.
    long allocatedBytes() {
        return chunks.stream().mapToLong(chunk -> chunk.array.length).sum();
    }

    private Chunk chunkFor(int length) {
        Chunk chunk = chunks.peekLast();
        if (chunk == null || !chunk.hasRoomFor(length)) {
            chunk = new Chunk(spare == null ? new byte[CHUNK_BYTES] : spare, false);
            spare = null;
            chunks.addLast(chunk);
        }
        return chunk;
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
        evictTxns();
        Chunk chunk = chunks.getFirst();
        return chunk.zxidAt(chunk.first);
    }

    /// The last cached zxid that is not after `zxid`; {@link Zxid#ZERO} if there is none.
    public Zxid lastUpTo(Zxid zxid) {
        evictTxns();
        Zxid found = Zxid.ZERO;
        for (Chunk chunk : chunks) {
            for (int at = chunk.first; at < chunk.end; at = chunk.next(at)) {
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
        evictTxns();
        List<LoggedTxn> txns = new ArrayList<>();
        for (Chunk chunk : chunks) {
            for (int at = chunk.first; at < chunk.end; at = chunk.next(at)) {
                if (chunk.zxidAt(at).isAfter(zxid)) {
                    txns.add(TxnCodec.decode(chunk.encodedAt(at)));
                }
            }
        }
        return txns;
    }
}
