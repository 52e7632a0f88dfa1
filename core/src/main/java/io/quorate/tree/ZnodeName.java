package io.quorate.tree;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The last component of a znode's path, as a range of UTF-8 bytes that must not be modified. Ordered by bytes.
record ZnodeName(byte[] bytes, int from, int to) implements Comparable<ZnodeName> {
    static ZnodeName of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    static ZnodeName of(byte[] bytes) {
        return new ZnodeName(bytes, 0, bytes.length);
    }

    /// Returns the last component of the path in `bytes` from `from` to `to` (exclusive); empty for the root.
    static ZnodeName lastOf(byte[] bytes, int from, int to) {
        return new ZnodeName(bytes, from == to ? from : lastSlash(bytes, from, to) + 1, to);
    }

    /// Returns the index of the last slash, or `from - 1` if there is none.
    static int lastSlash(byte[] bytes, int from, int to) {
        int at = to - 1;
        while (at >= from && bytes[at] != '/') {
            at--;
        }
        return at;
    }

    int length() {
        return to - from;
    }

    @Override
    public int compareTo(ZnodeName other) {
        return Arrays.compareUnsigned(bytes, from, to, other.bytes, other.from, other.to);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ZnodeName name && compareTo(name) == 0;
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }
}
