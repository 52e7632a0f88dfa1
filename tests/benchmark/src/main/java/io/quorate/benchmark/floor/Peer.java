package io.quorate.benchmark.floor;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The connection between the leader and a follower. Nothing blocks, so a slow follower does not delay the leader.
///
/// ```
/// message          int length, long mark, writes
///
///                  writes      mark
/// to a follower    a proposal  how many of its forwarded bytes are committed
/// from a follower  forwarded   how many of the proposed bytes it has flushed
/// ```
///
/// A message with neither writes nor a new mark is a heartbeat, or the reply to one.
final class Peer implements Closeable {
    static final ByteBuffer NO_WRITES = ByteBuffer.allocateDirect(0);

    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;
    private static final int READ_BYTES = 1024 * 1024;

    private final SocketChannel channel;
    private final GrowingBuffer received;
    private final GrowingBuffer unread = new GrowingBuffer();
    private final GrowingBuffer unsent = new GrowingBuffer();
    private final ByteBuffer header = ByteBuffer.allocateDirect(HEADER_BYTES);
    private @Nullable SelectionKey key;
    private long sentMark;
    private long receivedMark;
    private long receivedBytes;
    private boolean hasHeartbeat;

    /// @param received gets the writes of each complete message
    Peer(SocketChannel channel, GrowingBuffer received) throws IOException {
        this.channel = channel;
        this.received = received;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false);
    }

    void register(Selector selector) throws IOException {
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    long receivedMark() {
        return receivedMark;
    }

    /// The bytes of all writes that have arrived.
    long receivedBytes() {
        return receivedBytes;
    }

    /// Sends one message with one system call, unless it has neither writes nor a new mark.
    void send(long mark, ByteBuffer writes) throws IOException {
        if (mark != sentMark || writes.hasRemaining()) {
            write(mark, writes);
        }
    }

    void sendHeartbeat() throws IOException {
        write(sentMark, NO_WRITES);
    }

    /// Whether a heartbeat has arrived since the last call.
    boolean takeHeartbeat() {
        boolean taken = hasHeartbeat;
        hasHeartbeat = false;
        return taken;
    }

    private void write(long mark, ByteBuffer writes) throws IOException {
        sentMark = mark;
        ByteBuffer[] message = {
            header.clear().putInt(writes.remaining()).putLong(mark).flip(), writes.duplicate()
        };
        if (unsent.size() == 0) {
            channel.write(message);
        }
        for (ByteBuffer rest : message) {
            unsent.put(rest, rest.position(), rest.remaining());
        }
        updateInterest();
    }

    void onReady(SelectionKey ready) throws IOException {
        if (ready.isWritable()) {
            unsent.remove(channel.write(unsent.content()));
            updateInterest();
        }
        if (ready.isReadable()) {
            receive();
        }
    }

    private void updateInterest() {
        Objects.requireNonNull(key).interestOps(SelectionKey.OP_READ | (unsent.size() > 0 ? SelectionKey.OP_WRITE : 0));
    }

    private void receive() throws IOException {
        if (channel.read(unread.withRoom(READ_BYTES)) < 0) {
            throw new EOFException("another server has disconnected");
        }
        ByteBuffer in = unread.content();
        int at = 0;
        while (in.limit() - at >= HEADER_BYTES && in.limit() - at - HEADER_BYTES >= in.getInt(at)) {
            int length = in.getInt(at);
            long mark = in.getLong(at + Integer.BYTES);
            hasHeartbeat |= length == 0 && mark == receivedMark;
            receivedMark = mark;
            received.put(in, at + HEADER_BYTES, length);
            receivedBytes += length;
            at += HEADER_BYTES + length;
        }
        unread.remove(at);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
