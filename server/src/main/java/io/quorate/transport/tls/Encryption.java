package io.quorate.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.PromiseNotifier;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// The TLS mode of a port. It adds TLS at the front of a channel's pipeline, so the protocol handlers see only
/// plain bytes.
///
/// @param certificates null for {@link #NONE}
public record Encryption(@Nullable Certificates certificates, boolean alsoPlain, boolean dialsPlain) {
    public static final Encryption NONE = new Encryption(null, false, false);

    /// The type of a TLS handshake record. No frame and no four-letter word starts with this byte.
    private static final int HANDSHAKE = 0x16;

    /// Runs the expensive steps of handshakes. One takes a thousand times as long as a request, and a
    /// revocation check uses the network. That must not block the event loop, which may also run the replica.
    private static final Executor HANDSHAKE_EXECUTOR =
            work -> Thread.ofVirtual().name("handshake").start(work);

    private static final int MAX_PEER_THREADS = 8;

    /// Virtual threads run in order and are not preempted. After a failover, the handshakes that form the next quorum
    /// would wait there behind those of all reconnecting clients.
    private static final Executor PEER_EXECUTOR = new ThreadPoolExecutor(
            0,
            MAX_PEER_THREADS,
            0,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("peer handshake").factory(),
            (work, ignored) -> HANDSHAKE_EXECUTOR.execute(work));

    public static Encryption required(Certificates certificates) {
        return new Encryption(certificates, false, false);
    }

    /// Also accepts plain connections (port unification): for a rolling switch to TLS, or for mixed clients.
    ///
    /// @param dialPlain whether this server dials without TLS
    public Encryption orPlain(boolean dialPlain) {
        return new Encryption(certificates, true, dialPlain);
    }

    /// Sets up TLS on an accepted connection.
    public void accept(Channel channel) {
        accept(channel, HANDSHAKE_EXECUTOR);
    }

    private void accept(Channel channel, Executor executor) {
        if (certificates != null) {
            channel.pipeline()
                    .addLast(
                            alsoPlain
                                    ? new TlsDetector(certificates, executor)
                                    : accepting(certificates, channel, executor));
        }
    }

    /// Like {@link #accept(Channel)}, for a connection from another server.
    public void acceptPeer(Channel channel) {
        accept(channel, PEER_EXECUTOR);
    }

    /// Sets up TLS on a connection that this server has dialed.
    ///
    /// @param host the dialed address, whose name the peer's certificate must match
    /// @return completes with the handshake; null if the connection is plain
    public @Nullable Future<Channel> onDialed(Channel channel, InetSocketAddress host) {
        return onDialed(channel, host.getHostString(), host.getPort());
    }

    /// Like {@link #onDialed(Channel, InetSocketAddress)}, but resumes no session, so that both sides check the
    /// certificates again.
    public @Nullable Future<Channel> onDialedAfresh(Channel channel, InetSocketAddress host) {
        // Java caches sessions by host and port, and none without a port.
        return onDialed(channel, host.getHostString(), -1);
    }

    private @Nullable Future<Channel> onDialed(Channel channel, String host, int port) {
        Certificates keys = certificates;
        if (keys == null || dialsPlain) {
            return null;
        }
        Promise<Channel> handshakeDone = channel.eventLoop().newPromise();
        channel.pipeline().addLast(new PendingTls(keys, () -> {
            SslHandler handler = keys.clientContext().newHandler(channel.alloc(), host, port, PEER_EXECUTOR);
            var _ = PromiseNotifier.cascade(handler.handshakeFuture(), handshakeDone);
            return handler;
        }));
        channel.pipeline().addLast(new HandshakeErrors(handshakeDone));
        // Auto-read is off on a dialed connection, but the handshake needs input.
        channel.read();
        return handshakeDone;
    }

    private static PendingTls accepting(Certificates keys, Channel channel, Executor executor) {
        // Read the address now: it may be unavailable if the channel closes during the wait.
        SocketAddress remote = channel.remoteAddress();
        return new PendingTls(keys, () -> handler(keys, channel, remote, DeferredInputEnd.addTo(channel, executor)));
    }

    private static SslHandler handler(Certificates keys, Channel channel, SocketAddress address, Executor executor) {
        if (!(address instanceof InetSocketAddress remote)) {
            return keys.serverContext().newHandler(channel.alloc(), executor);
        }
        SslHandler handler = keys.serverContext()
                .newHandler(channel.alloc(), remote.getAddress().getHostAddress(), remote.getPort(), executor);
        keys.enableClientHostnameCheck(handler.engine());
        return handler;
    }

    public static boolean isOn(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null
                || channel.pipeline().get(PendingTls.class) != null;
    }

    /// The subject of the peer's certificate, in RFC 2253 format; null if the peer presented none.
    public static @Nullable String subject(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            return null;
        }
        try {
            Certificate[] chain = handler.engine().getSession().getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate certificate
                    ? certificate.getSubjectX500Principal().getName()
                    : null;
        } catch (SSLPeerUnverifiedException ignored) {
            return null;
        }
    }

    /// Sends `close_notify` on an encrypted connection. Without it, the peer must assume a truncation attack.
    ///
    /// @return completes when it has been written; null if the connection is plain
    public static @Nullable ChannelFuture sendCloseNotify(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            return null;
        }
        // Unflushed output would be lost.
        channel.flush();
        return handler.closeOutbound();
    }

    /// Adds the TLS handler if the first byte of the connection starts a handshake.
    private static final class TlsDetector extends ChannelInboundHandlerAdapter {
        private final Certificates keys;
        private final Executor executor;

        TlsDetector(Certificates keys, Executor executor) {
            this.executor = executor;
            this.keys = keys;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes && bytes.isReadable()) {
                ChannelPipeline pipeline = context.pipeline();
                if (bytes.getUnsignedByte(bytes.readerIndex()) == HANDSHAKE) {
                    pipeline.addAfter(context.name(), null, accepting(keys, context.channel(), executor));
                }
                context.fireChannelRead(message);
                pipeline.remove(this);
            } else {
                context.fireChannelRead(message);
            }
        }
    }
}
