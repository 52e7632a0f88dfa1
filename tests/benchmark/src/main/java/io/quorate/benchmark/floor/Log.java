package io.quorate.benchmark.floor;

import java.io.IOException;
import java.nio.ByteBuffer;

/// Where writes go before they are answered.
public interface Log extends AutoCloseable {
    /// Returns when nothing of `bytes` can be lost.
    void append(ByteBuffer bytes) throws IOException;

    @Override
    void close() throws IOException;
}
