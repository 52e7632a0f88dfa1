package io.quorate.transport.election;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.replica.Event;
import io.quorate.transport.ReceiveBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reads one connection of the election port: the hello, if the peer dialed, then notifications. A protocol
/// error closes only this connection.
final class ElectionConnection extends ChannelInboundHandlerAdapter {
    private final ElectionPort port;
    private final Channel channel;
    private final ReceiveBuffer unread = new ReceiveBuffer();
    private @Nullable ElectionPeer peer;
    private @Nullable Future<?> helloTimeout;
    private boolean awaitingHello;
    private boolean closed;

    /// @param peer the peer that this server dialed; null for an accepted connection, until its hello arrives
    ElectionConnection(ElectionPort port, Channel channel, @Nullable ElectionPeer peer) {
        this.port = port;
        this.channel = channel;
        this.peer = peer;
    }

    /// Closes the connection if no hello arrives in time.
    void expectHello(int timeoutMillis) {
        awaitingHello = true;
        helloTimeout = channel.eventLoop()
                .schedule(
                        () -> close("no hello within " + timeoutMillis + " ms"), timeoutMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            if (!closed && message instanceof ByteBuf bytes) {
                unread.add(bytes);
                decode();
            }
        } catch (MalformedException e) {
            close(String.valueOf(e.getMessage()));
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closed = true;
        stopAwaitingHello();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(cause.toString());
    }

    private void decode() {
        boolean more = true;
        while (more && !closed) {
            ElectionPeer from = peer;
            more = from == null ? decodeHello() : decodeNotification(from);
        }
    }

    /// Returns whether the hello was complete and the connection is kept.
    private boolean decodeHello() {
        int size = ElectionCodec.sizeOfHello(unread.array(), unread.offset(), unread.length());
        if (size < 0 || size > unread.length()) {
            return false;
        }
        ElectionCodec.Hello hello = ElectionCodec.readHello(unread.copy(0, size));
        unread.take(size);
        stopAwaitingHello();
        peer = port.onHello(hello, channel);
        if (peer == null) {
            closed = true;
            var unused = channel.close();
        }
        return !closed;
    }

    private boolean decodeNotification(ElectionPeer from) {
        if (unread.length() < Integer.BYTES) {
            return false;
        }
        int length = unread.intAt(0);
        if (length <= 0 || length > ElectionCodec.MAX_NOTIFICATION_BYTES) {
            throw new MalformedException(
                    "notification of length " + length + "; expected 1 to " + ElectionCodec.MAX_NOTIFICATION_BYTES);
        }
        if (unread.length() < Integer.BYTES + length) {
            return false;
        }
        byte[] body = unread.copy(Integer.BYTES, length);
        unread.take(Integer.BYTES + length);
        postNotification(from, body);
        return true;
    }

    /// A malformed notification is ignored, as in ZooKeeper. Its length was valid, so the next one can be read,
    /// and a new connection would only deliver the same notification again.
    private void postNotification(ElectionPeer from, byte[] body) {
        ElectionNotification notification;
        try {
            notification = ElectionCodec.read(body);
        } catch (MalformedException e) {
            port.warnings()
                    .log(
                            "Ignored a malformed election notification from server {}: {}",
                            from.peer(),
                            String.valueOf(e.getMessage()));
            return;
        }
        from.onNotification();
        port.inbox().post(new Event.NotificationReceived(from.peer(), notification));
    }

    private void close(String reason) {
        if (!closed) {
            closed = true;
            ElectionPeer from = peer;
            String remote = from == null ? String.valueOf(channel.remoteAddress()) : "server " + from.peer();
            port.warnings().log("Closing the election connection with {}: {}", remote, reason);
            var unused = channel.close();
        }
    }

    /// The peer has sent its hello, or has disconnected.
    private void stopAwaitingHello() {
        if (awaitingHello) {
            awaitingHello = false;
            port.decrementAwaitingHello();
        }
        if (helloTimeout != null) {
            helloTimeout.cancel(false);
            helloTimeout = null;
        }
    }
}
