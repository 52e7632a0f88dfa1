package io.quorate.transport.quorum;

import io.netty.channel.socket.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The connections of learners that know the result of an election before the winner does. They stay unread. A refusal
/// would not get through a proxy that keeps its client's connection open. Runs on the port's event loop.
final class ParkedConnections {
    /// ZooKeeper repeats a refused dial for as long, before it looks for a leader again.
    private static final int MAX_SECONDS = 4;

    private static final int MAX_CONNECTIONS = 256;

    private final List<SocketChannel> channels = new ArrayList<>();

    void add(SocketChannel channel) {
        if (channels.size() == MAX_CONNECTIONS) {
            var _ = channels.removeFirst().close();
        }
        channel.config().setAutoRead(false);
        channels.add(channel);
        var _ = channel.eventLoop().schedule(() -> expire(channel), MAX_SECONDS, TimeUnit.SECONDS);
    }

    private void expire(SocketChannel channel) {
        if (channels.remove(channel)) {
            var _ = channel.close();
        }
    }

    /// Passes all connections on, oldest first.
    void release(Consumer<SocketChannel> admit) {
        List<SocketChannel> released = List.copyOf(channels);
        channels.clear();
        for (SocketChannel channel : released) {
            channel.config().setAutoRead(true);
            admit.accept(channel);
        }
    }

    void close() {
        List.copyOf(channels).forEach(this::expire);
    }
}
