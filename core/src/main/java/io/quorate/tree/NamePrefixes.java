package io.quorate.tree;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A search index for one page of children, in one array: the common prefix of all names, and the next four
/// bytes of each name. Most searches need only this array, and so avoid a cache miss per compared name.
///
/// ```
/// byte    length of the common prefix
/// bytes   the common prefix
/// ints    the head of each name: its next four bytes, padded with zeros
/// ```
final class NamePrefixes {
    /// Pages with fewer names are searched just as fast without an index.
    static final int MIN_NAMES = 5;

    /// If names share a longer prefix, the search compares the names themselves.
    private static final int MAX_PREFIX_BYTES = 100;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private NamePrefixes() {}

    /// Allocates an index for `names` names from `first` to `last`. The caller must {@link #set} each of them.
    static byte[] of(ZnodeName first, ZnodeName last, int names) {
        int common = Arrays.mismatch(first.bytes(), first.from(), first.to(), last.bytes(), last.from(), last.to());
        int prefixLength = Math.min(common < 0 ? first.length() : common, MAX_PREFIX_BYTES);
        byte[] prefixes = new byte[1 + prefixLength + Integer.BYTES * names];
        prefixes[0] = (byte) prefixLength;
        System.arraycopy(first.bytes(), first.from(), prefixes, 1, prefixLength);
        return prefixes;
    }

    static void set(byte[] prefixes, int i, ZnodeName name) {
        INT.set(prefixes, offset(prefixes, i), head(name, prefixes));
    }

    /// Returns a copy with `name` inserted at index `i`. The name must start with the common prefix.
    static byte[] with(byte[] prefixes, int i, ZnodeName name) {
        int at = offset(prefixes, i);
        byte[] more = Arrays.copyOf(prefixes, prefixes.length + Integer.BYTES);
        System.arraycopy(prefixes, at, more, at + Integer.BYTES, prefixes.length - at);
        set(more, i, name);
        return more;
    }

    static byte[] without(byte[] prefixes, int i) {
        int at = offset(prefixes, i);
        byte[] fewer = Arrays.copyOf(prefixes, prefixes.length - Integer.BYTES);
        System.arraycopy(prefixes, at + Integer.BYTES, fewer, at, fewer.length - at);
        return fewer;
    }

    /// Returns 0 if `name` starts with the common prefix; otherwise how it compares with all names in the page.
    static int comparePrefix(ZnodeName name, byte[] prefixes) {
        return comparePrefix(name.bytes(), name.from(), name.to(), prefixes);
    }

    static int comparePrefix(byte[] name, int from, int to, byte[] prefixes) {
        int prefixLength = prefixes[0];
        return ZnodeName.compare(name, from, Math.min(to - from, prefixLength), prefixes, 1, prefixLength);
    }

    /// Returns the four bytes of `name` after the common prefix.
    static int head(ZnodeName name, byte[] prefixes) {
        return head(name.bytes(), name.from(), name.to(), prefixes);
    }

    static int head(byte[] name, int from, int to, byte[] prefixes) {
        int at = from + prefixes[0];
        if (to - at >= Integer.BYTES) {
            return (int) INT.get(name, at);
        }
        int head = 0;
        for (int i = at; i < at + Integer.BYTES; i++) {
            head = (head << Byte.SIZE) | (i < to ? name[i] & 0xFF : 0);
        }
        return head;
    }

    static int at(byte[] prefixes, int i) {
        return (int) INT.get(prefixes, offset(prefixes, i));
    }

    /// Returns the index of the first name whose head is not less than `head`.
    static int lowerBound(byte[] prefixes, int head) {
        int first = offset(prefixes, 0);
        int count = (prefixes.length - first) / Integer.BYTES;
        long wanted = Integer.toUnsignedLong(head);
        int low = 0;
        while (count > 0) {
            // Without a branch, which the processor would predict wrongly every other time.
            int half = (count + 1) >>> 1;
            long found = Integer.toUnsignedLong((int) INT.get(prefixes, first + Integer.BYTES * (low + half - 1)));
            int isLess = (int) ((found - wanted) >> (Long.SIZE - 1));
            low += half & isLess;
            count >>>= 1;
        }
        return low;
    }

    private static int offset(byte[] prefixes, int i) {
        return 1 + prefixes[0] + Integer.BYTES * i;
    }
}
