package io.quorate.benchmark.floor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;

/// Makes the writes of a server's own clients durable. The server's thread calls {@link #add} for each write that it
/// has read, and then {@link #send} and {@link #flush}. Only `flush` blocks.
abstract class Role implements Closeable {
    final Log log;

    /// The writes that are not yet proposed or forwarded.
    final GrowingBuffer batch = new GrowingBuffer();

    private long addedBytes;

    Role(Log log) {
        this.log = log;
    }

    /// The mode in replies to `srvr`.
    abstract String mode();

    /// Registers the connections to other servers. Each key has its {@link Peer} attached.
    abstract void register(Selector selector) throws IOException;

    /// Adds the write of `length` bytes at `at`.
    void add(ByteBuffer in, int at, int length) {
        batch.put(in, at, length);
        addedBytes += length;
    }

    /// The bytes of all writes that were added.
    long addedBytes() {
        return addedBytes;
    }

    /// How many of those bytes the leader and a majority have flushed.
    abstract long committedBytes();

    /// How long the server may sleep before it calls {@link #send}; 0 for ever.
    long sleepMillis() {
        return 0;
    }

    /// Sends to the other servers what is due.
    abstract void send() throws IOException;

    /// Writes the pending proposals to the log, with one flush.
    abstract void flush() throws IOException;
}
