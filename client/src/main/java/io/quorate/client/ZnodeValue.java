package io.quorate.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The data of a znode with its version. It is immutable, and equal to any other with the same
/// bytes, whatever the version. A znode without data has no bytes.
public final class ZnodeValue {
    private static final int NO_VERSION = -1;

    private final byte[] bytes;
    private final int version;

    /// Keeps the array.
    ZnodeValue(byte @Nullable [] bytes, int version) {
        this.version = version;
        this.bytes = bytes == null ? new byte[0] : bytes;
    }

    public static ZnodeValue of(byte[] bytes) {
        return new ZnodeValue(bytes.clone(), NO_VERSION);
    }

    /// Encodes `text` as UTF-8.
    public static ZnodeValue of(String text) {
        return new ZnodeValue(text.getBytes(StandardCharsets.UTF_8), NO_VERSION);
    }

    /// Returns a copy.
    public byte[] bytes() {
        return bytes.clone();
    }

    /// Returns the bytes as a read-only buffer, without a copy.
    public ByteBuffer asByteBuffer() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    /// The array itself, which must not be changed.
    byte[] sharedBytes() {
        return bytes;
    }

    /// How often the znode was written since its creation; -1 for a value that is not from the servers.
    public int version() {
        return version;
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
