package io.quorate.benchmark.floor;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Stores writes before they are answered.
public interface Log extends AutoCloseable {
    /// Returns when `bytes` are durable.
    void append(ByteBuffer bytes) throws IOException;

    @Override
    void close() throws IOException;
}
