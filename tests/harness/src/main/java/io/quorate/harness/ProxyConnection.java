package io.quorate.harness;

import io.quorate.harness.TcpProxy.Direction;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/// One connection through a proxy: a socket to the client, a socket to the target, and the bytes in flight.
final class ProxyConnection {
    private static final long NEVER = Long.MAX_VALUE;
    private static final int SMALL_BUFFER_BYTES = 16 << 10;

    /// A client retries a refused connection, but not one that a proxy has accepted. So the proxy retries instead.
    private static final int CONNECT_ATTEMPTS = 5;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final class Side {
        /// The direction of the bytes that are read from this side, and their queue.
        final Direction direction;

        final DelayLine inFlight;
        SocketChannel channel;
        SelectionKey key;
        boolean inputEnded;
        boolean outputEnded;

        Side(Direction direction, SocketChannel channel, long opensAtNanos) throws IOException {
            this.direction = direction;
            this.channel = channel;
            inFlight = new DelayLine(opensAtNanos);
            key = register(channel);
        }
    }

    private final TcpProxy proxy;
    private final Selector selector;
    private final TcpProxy.Interceptor interceptor;
    private final Side client;
    private final Side target;
    private int attemptsLeft;
    private long connectAtNanos;
    private boolean resetPending;

    ProxyConnection(TcpProxy proxy, SocketChannel accepted, Selector selector, long nowNanos) throws IOException {
        this.proxy = proxy;
        this.selector = selector;
        interceptor = proxy.interceptors.get();
        attemptsLeft = proxy.retriesTarget ? CONNECT_ATTEMPTS : 1;
        connectAtNanos = proxy.dropsNew ? NEVER : nowNanos;
        // The TCP handshake: the target can send after half a round trip, the client after a full one.
        client = new Side(Direction.TO_TARGET, accepted, nowNanos + 2 * proxy.delayNanos);
        target = new Side(Direction.TO_CLIENT, SocketChannel.open(), nowNanos + proxy.delayNanos);
    }

    private SelectionKey register(SocketChannel channel) throws IOException {
        if (proxy.smallBuffers) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, SMALL_BUFFER_BYTES);
        }
        return channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                .configureBlocking(false)
                .register(selector, 0, this);
    }

    /// Reads from the side that `key` belongs to. Returns false at the end of its input.
    boolean read(SelectionKey key, ByteBuffer scratch, long nowNanos) {
        Side from = key.equals(client.key) ? client : target;
        try {
            int count = from.channel.read(scratch.clear());
            if (count > 0) {
                proxy.receivedBytes.merge(from.direction, (long) count, Long::sum);
                ByteBuffer bytes =
                        ByteBuffer.allocate(count).put(scratch.flip()).flip();
                from.inFlight.add(
                        interceptor.onBytes(from.direction, bytes), nowNanos, proxy.delayNanos, proxy.bytesPerSecond);
            }
            from.inputEnded = count < 0;
        } catch (IOException _) {
            from.inputEnded = true;
            from.outputEnded = true;
        }
        if (from.inputEnded) {
            interceptor.onClose();
            from.inFlight.end(nowNanos, proxy.delayNanos);
        }
        return !from.inputEnded;
    }

    /// Connects, and delivers the bytes that are due. Returns when to call again if no socket becomes ready.
    long advance(long nowNanos) {
        try {
            if (isClosed()) {
                return NEVER;
            }
            if (!target.channel.isConnected() && !connect(nowNanos)) {
                return connectAtNanos > nowNanos ? connectAtNanos : NEVER;
            }
            long next = Math.min(forward(client, target, nowNanos), forward(target, client, nowNanos));
            if (client.outputEnded && target.outputEnded) {
                close();
            }
            return next;
        } catch (IOException _) {
            close();
            return nowNanos;
        }
    }

    /// Returns whether the target is connected now.
    private boolean connect(long nowNanos) throws IOException {
        // A handshake needs both directions.
        if (!target.channel.isConnectionPending() && (nowNanos < connectAtNanos || !proxy.stalled.isEmpty())) {
            return false;
        }
        try {
            boolean connected = (!target.channel.isConnectionPending() && target.channel.connect(proxy.target))
                    || target.channel.finishConnect();
            target.key.interestOps(connected ? 0 : SelectionKey.OP_CONNECT);
            return connected;
        } catch (IOException e) {
            boolean isLast = --attemptsLeft == 0;
            if (isLast && !proxy.hidesRefusals) {
                throw e;
            }
            proxy.hiddenRefusals += isLast ? 1 : 0;
            // The failure has closed the channel.
            target.channel = SocketChannel.open();
            target.key = register(target.channel);
            connectAtNanos = isLast ? NEVER : nowNanos + RETRY_NANOS;
            return false;
        }
    }

    private long forward(Side from, Side to, long nowNanos) throws IOException {
        DelayLine line = from.inFlight;
        boolean stalled = proxy.stalled.contains(from.direction);
        boolean full = false;
        while (!stalled && !full && line.dueNanos() <= nowNanos) {
            full = !deliver(line, to);
        }
        boolean open = !stalled && !from.inputEnded;
        setInterest(from.key, SelectionKey.OP_READ, open && line.hasRoom(nowNanos));
        setInterest(to.key, SelectionKey.OP_WRITE, full);
        long nextRead = open && line.roomAtNanos() > nowNanos ? line.roomAtNanos() : NEVER;
        return Math.min(nextRead, stalled || full ? NEVER : line.dueNanos());
    }

    /// Writes the first chunk of the line. Returns false if the socket's buffer is full.
    private boolean deliver(DelayLine line, Side to) throws IOException {
        ByteBuffer bytes = line.first();
        if (resetPending && bytes.hasRemaining()) {
            to.channel.write(bytes.limit(bytes.position() + bytes.remaining() / 2));
            client.channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            target.channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            throw new IOException("reset in the middle of a message");
        }
        try {
            if (!to.outputEnded && line.isAtEnd()) {
                to.outputEnded = true;
                to.channel.shutdownOutput();
            } else if (!to.outputEnded) {
                to.channel.write(bytes);
            }
        } catch (IOException _) {
            to.outputEnded = true;
        }
        boolean done = to.outputEnded || !bytes.hasRemaining();
        if (done) {
            line.removeFirst();
        }
        return done;
    }

    private static void setInterest(SelectionKey key, int operation, boolean wanted) {
        int before = key.interestOps();
        key.interestOps(wanted ? before | operation : before & ~operation);
    }

    void resetMidMessage() {
        resetPending = true;
    }

    boolean isClosed() {
        return !client.channel.isOpen();
    }

    void close() {
        interceptor.onClose();
        ProxyLoop.closeQuietly(client.channel);
        ProxyLoop.closeQuietly(target.channel);
    }
}
