package io.quorate.watch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A path and its watchers, packed into one array because there may be millions of watched paths:
///
/// ```
/// int    entries
/// int    gaps: entries of removed watchers
/// int    length of the path
/// bytes  path
/// long   watcher << 4 | watch modes    one per entry, sorted by watcher; a gap has no modes
/// bytes  spare capacity
/// ```
///
/// Methods that modify a watched path may return a new array, which the caller must use from then on.
final class WatchedPath {
    private static final int GAPS_OFFSET = Integer.BYTES;
    private static final int PATH_LENGTH_OFFSET = 2 * Integer.BYTES;
    private static final int PATH_OFFSET = 3 * Integer.BYTES;
    private static final int MODE_BITS = 4;

    /// Below this number of entries, the array has no spare capacity.
    private static final int MIN_ENTRIES_TO_PREALLOCATE = 8;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private WatchedPath() {}

    /// Creates a watched path without watchers.
    static byte[] of(String path) {
        byte[] text = path.getBytes(StandardCharsets.UTF_8);
        byte[] watchedPath = new byte[PATH_OFFSET + text.length];
        INT.set(watchedPath, PATH_LENGTH_OFFSET, text.length);
        System.arraycopy(text, 0, watchedPath, PATH_OFFSET, text.length);
        return watchedPath;
    }

    static String path(byte[] watchedPath) {
        return new String(watchedPath, PATH_OFFSET, pathLength(watchedPath), StandardCharsets.UTF_8);
    }

    static boolean haveSamePath(byte[] a, byte[] b) {
        return Arrays.equals(a, PATH_OFFSET, entriesOffset(a), b, PATH_OFFSET, entriesOffset(b));
    }

    /// Hashes the path. The secret `seed` prevents clients from choosing paths that collide.
    static int hash(byte[] watchedPath, long seed) {
        int end = entriesOffset(watchedPath);
        long hash = seed;
        int at = PATH_OFFSET;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            hash = mix(hash ^ (long) LONG.get(watchedPath, at));
        }
        long rest = end;
        for (; at < end; at++) {
            rest = (rest << Byte.SIZE) | Byte.toUnsignedLong(watchedPath[at]);
        }
        return (int) (mix(hash ^ rest) >>> Integer.SIZE);
    }

    /// Multiplies by the golden ratio constant and XORs the two halves of the 128-bit product.
    private static long mix(long value) {
        long factor = 0x9E37_79B9_7F4A_7C15L;
        return Math.unsignedMultiplyHigh(value, factor) ^ (value * factor);
    }

    /// The number of entries, including gaps.
    static int size(byte[] watchedPath) {
        return (int) INT.get(watchedPath, 0);
    }

    private static int gaps(byte[] watchedPath) {
        return (int) INT.get(watchedPath, GAPS_OFFSET);
    }

    static int pathLength(byte[] watchedPath) {
        return (int) INT.get(watchedPath, PATH_LENGTH_OFFSET);
    }

    private static int entriesOffset(byte[] watchedPath) {
        return PATH_OFFSET + pathLength(watchedPath);
    }

    private static int entryOffset(byte[] watchedPath, int index) {
        return entriesOffset(watchedPath) + Long.BYTES * index;
    }

    private static long entry(byte[] watchedPath, int index) {
        return (long) LONG.get(watchedPath, entryOffset(watchedPath, index));
    }

    static long watcher(byte[] watchedPath, int index) {
        return entry(watchedPath, index) >> MODE_BITS;
    }

    static int modes(byte[] watchedPath, int index) {
        return (int) entry(watchedPath, index) & ((1 << MODE_BITS) - 1);
    }

    static int modesOf(byte[] watchedPath, long watcher) {
        int index = indexOf(watchedPath, watcher);
        return index < 0 ? 0 : modes(watchedPath, index);
    }

    private static int indexOf(byte[] watchedPath, long watcher) {
        int low = 0;
        int high = size(watchedPath) - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Long.compare(watcher(watchedPath, middle), watcher);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -(low + 1);
    }

    /// Sets the watch modes of `watcher`. 0 removes the watcher.
    static byte[] withModes(byte[] watchedPath, long watcher, int modes) {
        int index = indexOf(watchedPath, watcher);
        if (index < 0) {
            return modes == 0 ? watchedPath : insert(watchedPath, -index - 1, watcher, modes);
        }
        int gaps = gaps(watchedPath) + (modes == 0 ? 1 : 0) - (modes(watchedPath, index) == 0 ? 1 : 0);
        set(watchedPath, index, watcher, modes);
        INT.set(watchedPath, GAPS_OFFSET, gaps);
        // Compact only when more than half are gaps, so that a removal does not shift all other entries.
        return gaps > size(watchedPath) / 2 ? withoutModes(watchedPath, 0) : watchedPath;
    }

    private static void set(byte[] watchedPath, int index, long watcher, int modes) {
        LONG.set(watchedPath, entryOffset(watchedPath, index), (watcher << MODE_BITS) | modes);
    }

    private static byte[] insert(byte[] watchedPath, int index, long watcher, int modes) {
        int size = size(watchedPath);
        boolean full = entryOffset(watchedPath, size + 1) > watchedPath.length;
        int capacity = size < MIN_ENTRIES_TO_PREALLOCATE ? size + 1 : size + size / 2;
        byte[] target = full ? Arrays.copyOf(watchedPath, entryOffset(watchedPath, capacity)) : watchedPath;
        int at = entryOffset(watchedPath, index);
        System.arraycopy(target, at, target, at + Long.BYTES, Long.BYTES * (size - index));
        set(target, index, watcher, modes);
        INT.set(target, 0, size + 1);
        return target;
    }

    /// Clears `modes` for all watchers, and removes the watchers that have no mode left.
    static byte[] withoutModes(byte[] watchedPath, int modes) {
        int kept = 0;
        for (int i = 0; i < size(watchedPath); i++) {
            int rest = modes(watchedPath, i) & ~modes;
            if (rest != 0) {
                set(watchedPath, kept++, watcher(watchedPath, i), rest);
            }
        }
        INT.set(watchedPath, 0, kept);
        INT.set(watchedPath, GAPS_OFFSET, 0);
        return Arrays.copyOf(watchedPath, entryOffset(watchedPath, kept));
    }
}
