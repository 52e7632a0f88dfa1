package io.quorate.benchmark.floor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Stores writes before they are answered.
public interface Log extends Closeable {
    /// Returns when `bytes` are durable.
    void append(ByteBuffer bytes) throws IOException;

    @Override
    default void close() throws IOException {}
}
