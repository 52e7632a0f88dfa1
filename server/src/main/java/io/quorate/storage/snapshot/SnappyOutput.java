package io.quorate.storage.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Compresses to the stream format that {@link SnappyStream} describes. It finds matches within a block through
/// a hash table with one candidate per slot. That is fast, and enough for znodes, which resemble their
/// neighbors.
///
/// Closing it writes the last block and closes the underlying stream.
final class SnappyOutput extends OutputStream {
    /// ZooKeeper's block size. Every offset within a block fits into two bytes.
    private static final int BLOCK_BYTES = 32 * 1024;

    /// The maximum overhead of an incompressible block: its length, and a tag of 3 bytes.
    private static final int MAX_OVERHEAD_BYTES = 16;

    private static final int VERSION = 1;
    private static final int TABLE_BITS = 13;
    private static final int MIN_MATCH = 4;
    private static final int MAX_COPY = 64;
    private static final int MAX_LENGTH_IN_TAG = 60;

    private static final int LITERAL_IN_ONE_BYTE = 60 << 2;
    private static final int LITERAL_IN_TWO_BYTES = 61 << 2;
    private static final int COPY_FROM_TWO_BYTES = 2;

    private final OutputStream out;
    private final byte[] block = new byte[BLOCK_BYTES];

    /// Sized for the worst case: copies of 4 bytes (encoded in 3) alternate with literals of 1 byte (encoded in 2).
    private final byte[] compressed = new byte[BLOCK_BYTES + BLOCK_BYTES / 4 + MAX_OVERHEAD_BYTES];

    private final short[] hashTable = new short[1 << TABLE_BITS];
    private int filled;
    private int written;
    private boolean closed;

    SnappyOutput(OutputStream out) throws IOException {
        this.out = out;
        out.write(SnappyStream.MAGIC);
        out.write(ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(VERSION)
                .putInt(VERSION)
                .array());
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int from = offset;
        int end = offset + length;
        while (from < end) {
            int count = Math.min(end - from, BLOCK_BYTES - filled);
            System.arraycopy(bytes, from, block, filled, count);
            filled += count;
            from += count;
            if (filled == BLOCK_BYTES) {
                writeBlock();
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        if (filled > 0) {
            writeBlock();
        }
        out.close();
    }

    private void writeBlock() throws IOException {
        compress();
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(written).array());
        out.write(compressed, 0, written);
        filled = 0;
    }

    private void compress() {
        written = 0;
        int length = filled;
        while (length > 0x7F) {
            put((length & 0x7F) | 0x80);
            length >>= 7;
        }
        put(length);
        Arrays.fill(hashTable, (short) 0);
        int literal = 0;
        int at = 0;
        while (at + MIN_MATCH <= filled) {
            int bytes = fourBytes(at);
            int slot = (bytes * 0x9E3779B1) >>> (Integer.SIZE - TABLE_BITS);
            int candidate = hashTable[slot];
            hashTable[slot] = (short) at;
            if (candidate < at && fourBytes(candidate) == bytes) {
                literal(literal, at);
                int match = matchLength(candidate, at);
                copy(at - candidate, match);
                at += match;
                literal = at;
            } else {
                at++;
            }
        }
        literal(literal, filled);
    }

    private int fourBytes(int at) {
        return (block[at] & 0xFF)
                | ((block[at + 1] & 0xFF) << 8)
                | ((block[at + 2] & 0xFF) << 16)
                | ((block[at + 3] & 0xFF) << 24);
    }

    private int matchLength(int earlier, int at) {
        int length = MIN_MATCH;
        while (at + length < filled && block[earlier + length] == block[at + length]) {
            length++;
        }
        return length;
    }

    private void literal(int from, int end) {
        int length = end - from;
        if (length == 0) {
            return;
        }
        if (length <= MAX_LENGTH_IN_TAG) {
            put((length - 1) << 2);
        } else if (length <= 0x100) {
            put(LITERAL_IN_ONE_BYTE);
            put(length - 1);
        } else {
            put(LITERAL_IN_TWO_BYTES);
            put(length - 1);
            put((length - 1) >> 8);
        }
        System.arraycopy(block, from, compressed, written, length);
        written += length;
    }

    private void copy(int distance, int length) {
        int left = length;
        while (left > 0) {
            int count = Math.min(left, MAX_COPY);
            put(((count - 1) << 2) | COPY_FROM_TWO_BYTES);
            put(distance);
            put(distance >> 8);
            left -= count;
        }
    }

    private void put(int value) {
        compressed[written++] = (byte) value;
    }
}
