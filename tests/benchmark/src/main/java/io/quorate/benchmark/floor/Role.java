package io.quorate.benchmark.floor;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;

/// Makes the writes of a server's own clients durable. The server's thread calls {@link #add} for each write that it
/// has read, and then {@link #send} and {@link #flush}. Only `flush` blocks.
interface Role extends Closeable {
    /// The mode in replies to `srvr`.
    String mode();

    /// Registers the connections to other servers. Each key has its {@link Peer} attached.
    void register(Selector selector) throws IOException;

    /// Adds the write of `length` bytes at `at`.
    void add(ByteBuffer in, int at, int length);

    /// The bytes of all writes that were added.
    long addedBytes();

    /// How many of those bytes the leader and a majority have flushed.
    long committedBytes();

    /// Sends to the other servers what is due.
    void send() throws IOException;

    /// Writes the pending proposals to the log, with one flush.
    void flush() throws IOException;
}
