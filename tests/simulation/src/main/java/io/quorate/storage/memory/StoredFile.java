package io.quorate.storage.memory;

import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;

/// The content of a file, both as readers see it and as it is durable. Except for the first change after
/// a crash or a copy, the cost of an operation depends only on the sectors that it touches.
final class StoredFile {
    private static final int SECTOR_BYTES = 512;

    /// Both arrays may be longer than the file, and are zero beyond its end.
    private byte[] content = {};

    private byte[] durable = {};
    private int size;
    private int durableSize;

    /// The sectors that the next sync has to write.
    private final BitSet dirty = new BitSet();

    /// Whether the arrays must be copied before a change. Checks copy whole disks, and change few of their files.
    private boolean isShared;

    int size() {
        return size;
    }

    int durableSize() {
        return durableSize;
    }

    /// The live backing array, of which the first {@link #size} bytes are valid.
    byte[] bytes() {
        return content;
    }

    byte[] copyOfBytes() {
        return Arrays.copyOf(content, size);
    }

    /// Silently flips a bit in both the durable and the cached content.
    void flip(int offset, int bit) {
        unshare();
        durable[offset] ^= (byte) (1 << bit);
        if (offset < size) {
            content[offset] ^= (byte) (1 << bit);
        }
    }

    void write(int position, byte[] bytes, int offset, int length) {
        unshare();
        if (position + length > size) {
            resize(position + length);
        }
        System.arraycopy(bytes, offset, content, position, length);
        markDirty(position, position + length);
    }

    void resize(int newSize) {
        unshare();
        if (newSize < size) {
            Arrays.fill(content, newSize, size, (byte) 0);
        } else {
            content = ensureCapacity(content, newSize);
            markDirty(size, newSize);
        }
        size = newSize;
    }

    private void markDirty(int from, int to) {
        dirty.set(from / SECTOR_BYTES, (to + SECTOR_BYTES - 1) / SECTOR_BYTES);
    }

    void sync() {
        setDurableSize(size);
        for (int sector = dirty.nextSetBit(0); sector >= 0; sector = dirty.nextSetBit(sector + 1)) {
            copySector(sector);
        }
        dirty.clear();
    }

    /// Simulates a failed sync: readers still see the written data, but no later sync makes it durable.
    void forgetDirty() {
        dirty.clear();
    }

    void crash(RandomGenerator random, Unsynced unsynced) {
        int seenSize = size;
        setDurableSize(unsynced.keeps(random) ? seenSize : durableSize);
        for (int sector = dirty.nextSetBit(0); sector >= 0; sector = dirty.nextSetBit(sector + 1)) {
            if (unsynced.keeps(random) || (unsynced == Unsynced.EITHER && differsInOneBit(sector))) {
                copySector(sector);
            }
        }
        dirty.clear();
        size = durableSize;
        content = durable;
        isShared = true;
    }

    /// No reader could tell the loss of such a sector from a {@link #flip}, which is damage and not a crash.
    private boolean differsInOneBit(int sector) {
        int end = Math.min((sector + 1) * SECTOR_BYTES, Math.min(size, durableSize));
        int bits = 0;
        for (int i = sector * SECTOR_BYTES; i < end && bits < 2; i++) {
            bits += Integer.bitCount((content[i] ^ durable[i]) & 0xFF);
        }
        return bits == 1;
    }

    StoredFile copy() {
        StoredFile copy = new StoredFile();
        isShared = true;
        copy.isShared = true;
        copy.content = content;
        copy.durable = durable;
        copy.size = size;
        copy.durableSize = durableSize;
        copy.dirty.or(dirty);
        return copy;
    }

    private void unshare() {
        if (isShared) {
            isShared = false;
            content = copyOfBytes();
            durable = Arrays.copyOf(durable, durableSize);
        }
    }

    /// Sets the durable size. New sectors read as zeros until they are synced.
    private void setDurableSize(int newSize) {
        if (newSize < durableSize) {
            unshare();
            Arrays.fill(durable, newSize, durableSize, (byte) 0);
        } else {
            durable = ensureCapacity(durable, newSize);
        }
        durableSize = newSize;
    }

    private void copySector(int sector) {
        int begin = sector * SECTOR_BYTES;
        int length = Math.min(SECTOR_BYTES, Math.min(size, durableSize) - begin);
        if (length > 0) {
            unshare();
            System.arraycopy(content, begin, durable, begin, length);
        }
    }

    private static byte[] ensureCapacity(byte[] bytes, int needed) {
        return needed <= bytes.length ? bytes : Arrays.copyOf(bytes, Math.max(needed, bytes.length * 2));
    }
}
