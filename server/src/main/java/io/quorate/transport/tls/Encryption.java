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
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// Whether what is said on a port's connections is encrypted. What reads and writes there comes behind this in a
/// channel's pipeline, and knows nothing of it.
public final class Encryption {
    public static final Encryption NONE = new Encryption(null, false, false);

    /// A TLS record of the kind that begins a handshake. No frame and no four-letter word begins so.
    private static final int HANDSHAKE = 0x16;

    /// Proving who one is takes a thousand times as long as a request, and asks others over the network where
    /// certificates may have been withdrawn. The event loop, on which the replica may live, has others to serve
    /// meanwhile.
    private static final Executor PROOFS =
            work -> Thread.ofVirtual().name("handshake").start(work);

    private final @Nullable Certificates certificates;
    private final boolean alsoPlain;
    private final boolean dialsPlain;

    private Encryption(@Nullable Certificates certificates, boolean alsoPlain, boolean dialsPlain) {
        this.certificates = certificates;
        this.alsoPlain = alsoPlain;
        this.dialsPlain = dialsPlain;
    }

    public static Encryption required(Certificates certificates) {
        return new Encryption(certificates, false, false);
    }

    /// The same, but that others may begin with TLS or without: for the time of a change, or for all kinds of clients.
    ///
    /// @param dialling whether this side begins without when it dials
    public Encryption orPlain(boolean dialling) {
        return new Encryption(certificates, true, dialling);
    }

    /// Prepares a connection that was accepted.
    public void accept(Channel channel) {
        Certificates shown = certificates;
        if (shown != null && alsoPlain) {
            channel.pipeline().addLast(new FirstByte(shown));
        } else if (shown != null) {
            channel.pipeline().addLast(accepting(shown, channel));
        }
    }

    /// Prepares a connection that this side has dialled.
    ///
    /// @param host as it was dialled: the name that its certificate must be for
    /// @return done when the other side has proved who it is; null if it need not
    public @Nullable Future<Channel> dialled(Channel channel, InetSocketAddress host) {
        Certificates shown = certificates;
        if (shown == null || dialsPlain) {
            return null;
        }
        Promise<Channel> proved = channel.eventLoop().newPromise();
        channel.pipeline().addLast(new PendingTls(shown, () -> {
            SslHandler handler =
                    shown.clientContext().newHandler(channel.alloc(), host.getHostString(), host.getPort(), PROOFS);
            var unused = PromiseNotifier.cascade(handler.handshakeFuture(), proved);
            return handler;
        }));
        // A connection that was dialled is not read from until somebody wants to; the proof must be.
        channel.read();
        return proved;
    }

    private static PendingTls accepting(Certificates shown, Channel channel) {
        // A channel that has closed during the wait may no longer know this.
        SocketAddress remote = channel.remoteAddress();
        return new PendingTls(shown, () -> handler(shown, channel, remote));
    }

    private static SslHandler handler(Certificates shown, Channel channel, SocketAddress address) {
        if (!(address instanceof InetSocketAddress remote)) {
            return shown.serverContext().newHandler(channel.alloc(), PROOFS);
        }
        SslHandler handler = shown.serverContext()
                .newHandler(channel.alloc(), remote.getAddress().getHostAddress(), remote.getPort(), PROOFS);
        shown.checkNameOfClient(handler.engine());
        return handler;
    }

    public static boolean isOn(Channel channel) {
        return channel.pipeline().get(SslHandler.class) != null
                || channel.pipeline().get(PendingTls.class) != null;
    }

    /// The subject of the certificate that the other side has shown, as RFC 2253 writes it; null if it has shown none.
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

    /// Says that nothing follows, if the connection is encrypted: without it, the other side must take the end for an
    /// attack.
    ///
    /// @return done when that has been written; null if it need not be said
    public static @Nullable ChannelFuture end(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            return null;
        }
        // What has been written and not flushed would be lost.
        channel.flush();
        return handler.closeOutbound();
    }

    /// Looks at how a connection begins, and makes place for TLS or for nothing.
    private static final class FirstByte extends ChannelInboundHandlerAdapter {
        private final Certificates shown;

        FirstByte(Certificates shown) {
            this.shown = shown;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes && bytes.isReadable()) {
                ChannelPipeline pipeline = context.pipeline();
                if (bytes.getUnsignedByte(bytes.readerIndex()) == HANDSHAKE) {
                    pipeline.addAfter(context.name(), null, accepting(shown, context.channel()));
                }
                context.fireChannelRead(message);
                pipeline.remove(this);
            } else {
                context.fireChannelRead(message);
            }
        }
    }
}
