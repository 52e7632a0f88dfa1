package io.quorate.test.server;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A loopback port that stays reserved while its server is down. A bound socket that does not listen holds the
/// port: connections are refused, and the operating system does not assign the port to other sockets.
final class ReservedPort {
    static final String HOST = "127.0.0.1";
    static final int BACKLOG = 1024;

    /// A process that another thread is starting has copies of all sockets until it closes them. For that moment, a
    /// socket that was closed here still listens.
    private static final Duration BIND_PATIENCE = Duration.ofSeconds(2);

    private final Selector selector;
    private final int number;
    private @Nullable SocketChannel reservation;
    private @Nullable ServerSocketChannel listening;

    /// @param requested 0 selects a free port. Any other port is not bound until the server starts.
    ReservedPort(int requested, Selector selector) throws IOException {
        this.selector = selector;
        number = requested == 0 ? reserve(0) : requested;
    }

    static String address(int port) {
        return HOST + ":" + port;
    }

    static InetAddress loopback() throws IOException {
        return InetAddress.getAllByName(HOST)[0];
    }

    int number() {
        return number;
    }

    private int reserve(int port) throws IOException {
        SocketChannel socket = SocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(new InetSocketAddress(loopback(), port));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        reservation = socket;
        return socket.socket().getLocalPort();
    }

    /// @throws IllegalStateException if the port is in use
    void listen(Consumer<SocketChannel> accepted) {
        try {
            ServerSocketChannel channel = ServerSocketChannel.open();
            listening = channel;
            bind(channel);
            channel.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT, (EnsembleThread.SocketHandler)
                    () -> {
                        SocketChannel client = channel.accept();
                        if (client != null) {
                            accepted.accept(client);
                        }
                    });
        } catch (IOException e) {
            throw new IllegalStateException("cannot listen on " + address(number) + ": " + e.getMessage(), e);
        }
    }

    private void bind(ServerSocketChannel channel) throws IOException {
        var address = new InetSocketAddress(loopback(), number);
        channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        long deadline = System.nanoTime() + BIND_PATIENCE.toNanos();
        while (channel.getLocalAddress() == null) {
            try {
                channel.bind(address, BACKLOG);
            } catch (BindException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // Only Linux allows both sockets to be bound to the port at the same time.
                release();
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    void stopListening() throws IOException {
        if (listening == null) {
            return;
        }
        listening.close();
        listening = null;
        // A registered channel is not really closed until the next select.
        selector.selectNow();
        if (reservation == null) {
            try {
                reserve(number);
            } catch (BindException ignored) {
                // If the port is still in use at the next start, that start fails.
            }
        }
    }

    void release() throws IOException {
        if (reservation != null) {
            reservation.close();
            reservation = null;
        }
    }
}
