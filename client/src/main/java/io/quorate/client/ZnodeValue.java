package io.quorate.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The data of a znode in a {@link View}. It is immutable, and equal to any other with the same
/// bytes. A znode without data has no bytes.
public final class ZnodeValue {
    private final byte[] bytes;

    /// Keeps the array.
    ZnodeValue(byte @Nullable [] bytes) {
        this.bytes = bytes == null ? new byte[0] : bytes;
    }

    public static ZnodeValue of(byte[] bytes) {
        return new ZnodeValue(bytes.clone());
    }

    /// Encodes `text` as UTF-8.
    public static ZnodeValue of(String text) {
        return new ZnodeValue(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Returns a copy.
    public byte[] bytes() {
        return bytes.clone();
    }

    /// Decodes the bytes as UTF-8.
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ZnodeValue value && Arrays.equals(bytes, value.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /// Only the size, as a configuration may contain secrets.
    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}
