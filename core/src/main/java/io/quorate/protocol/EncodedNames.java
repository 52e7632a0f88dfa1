package io.quorate.protocol;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A list of names in wire format. Child names go from the tree to the connection in this form, and are decoded
/// to strings only if a caller accesses the elements.
public final class EncodedNames extends AbstractList<String> {
    private final int size;
    private final byte[] bytes;

    /// Decoded lazily. The list is immutable, so a race between two threads is harmless.
    private @Nullable List<String> strings;

    /// @param size the number of names
    /// @param bytes for each name, its length as an int and its UTF-8 bytes; must not be modified afterwards
    public EncodedNames(int size, byte[] bytes) {
        this.size = size;
        this.bytes = bytes;
    }

    /// Returns the encoded names without the vector's count. The array must not be modified.
    public byte[] bytes() {
        return bytes;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public String get(int index) {
        List<String> cached = strings;
        if (cached == null) {
            cached = decode();
            strings = cached;
        }
        return cached.get(index);
    }

    private List<String> decode() {
        JuteReader in = new JuteReader(bytes);
        List<String> names = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            names.add(in.readNonNullString("name"));
        }
        return List.copyOf(names);
    }
}
