package io.quorate.benchmark.floor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/// The log of a leader. An append is durable when the leader and enough followers for a majority have flushed it. The
/// leader and the followers write in parallel.
///
/// ```
/// to a follower    int length, bytes
/// from a follower  one byte per message, after its flush
/// ```
final class ReplicatedLog implements Log {
    private static final int ACK_BUFFER_BYTES = 1024;
    private static final long RETRY_MILLIS = 10;

    private final Log own;
    private final Selector selector;
    private final List<Follower> followers;
    private final ByteBuffer length = ByteBuffer.allocateDirect(Integer.BYTES);
    private final ByteBuffer acks = ByteBuffer.allocateDirect(ACK_BUFFER_BYTES);
    private long appended;

    private static final class Follower {
        private final SocketChannel channel;
        private long flushed;

        private Follower(SocketChannel channel) {
            this.channel = channel;
        }
    }

    private ReplicatedLog(Log own, Selector selector, List<Follower> followers) {
        this.own = own;
        this.selector = selector;
        this.followers = followers;
    }

    /// Waits until all `followers` have connected.
    static ReplicatedLog lead(ServerSocketChannel listening, int followers, Log own) throws IOException {
        Selector selector = Selector.open();
        var all = new ArrayList<Follower>();
        while (all.size() < followers) {
            SocketChannel channel = listening.accept();
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.configureBlocking(false);
            var follower = new Follower(channel);
            channel.register(selector, SelectionKey.OP_READ, follower);
            all.add(follower);
        }
        return new ReplicatedLog(own, selector, all);
    }

    @Override
    public void append(ByteBuffer bytes) throws IOException {
        length.clear().putInt(bytes.remaining());
        for (Follower follower : followers) {
            writeAll(follower.channel, length.flip());
            writeAll(follower.channel, bytes.duplicate());
        }
        own.append(bytes);
        appended++;
        while (upToDateFollowers() < (followers.size() + 1) / 2) {
            selector.select(this::readAcks);
        }
    }

    /// Spins on a full socket, because a follower never stops reading.
    private static void writeAll(SocketChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    private long upToDateFollowers() {
        return followers.stream()
                .filter(follower -> follower.flushed >= appended)
                .count();
    }

    private void readAcks(SelectionKey key) {
        var follower = (Follower) key.attachment();
        try {
            int count = follower.channel.read(acks.clear());
            if (count < 0) {
                throw new IOException("a follower has disconnected");
            }
            follower.flushed += count;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Runs a follower until the leader disconnects.
    static void follow(InetSocketAddress leader, Log own) throws IOException, InterruptedException {
        try (SocketChannel channel = connect(leader)) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            ByteBuffer head = ByteBuffer.allocateDirect(Integer.BYTES);
            ByteBuffer ack = ByteBuffer.allocateDirect(1);
            ByteBuffer bytes = ByteBuffer.allocateDirect(FloorServer.MAX_FLUSH_BYTES);
            while (readAll(channel, head.clear())) {
                int size = head.getInt(0);
                if (!readAll(channel, bytes.clear().limit(size))) {
                    return;
                }
                own.append(bytes.flip());
                writeAll(channel, ack.clear());
            }
        }
    }

    private static SocketChannel connect(InetSocketAddress leader) throws InterruptedException {
        while (true) {
            try {
                return SocketChannel.open(leader);
            } catch (IOException _) {
                // The leader is not listening yet.
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    /// Returns false if the leader disconnects before the buffer is full.
    private static boolean readAll(SocketChannel channel, ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                if (channel.read(bytes) < 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (Follower follower : followers) {
            follower.channel.close();
        }
        selector.close();
        own.close();
    }
}
