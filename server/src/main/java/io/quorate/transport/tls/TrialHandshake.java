package io.quorate.transport.tls;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/// A TLS handshake in memory. Java loads incompatible keys, protocols and ciphers without an error, and then
/// fails on each connection.
final class TrialHandshake {
    private TrialHandshake() {}

    /// @return the client's session
    static SSLSession between(SslContext accepting, SslContext connecting) throws SSLException {
        return between(accepting, connecting.newEngine(UnpooledByteBufAllocator.DEFAULT));
    }

    static SSLSession between(SslContext accepting, SSLEngine client) throws SSLException {
        SSLEngine server = accepting.newEngine(UnpooledByteBufAllocator.DEFAULT);
        ByteBuffer toServer = ByteBuffer.allocate(2 * client.getSession().getPacketBufferSize());
        ByteBuffer toClient = ByteBuffer.allocate(2 * server.getSession().getPacketBufferSize());
        server.beginHandshake();
        client.beginHandshake();
        boolean moved = true;
        while (moved) {
            moved = step(client, toClient, toServer) || step(server, toServer, toClient);
        }
        if (client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING
                || server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            throw new SSLException("the handshake does not complete");
        }
        return client.getSession();
    }

    /// @return false if this side is waiting for the other side, or has finished
    private static boolean step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        HandshakeStatus before = engine.getHandshakeStatus();
        return switch (before) {
            case NEED_TASK -> {
                engine.getDelegatedTask().run();
                yield true;
            }
            case NEED_WRAP -> hasMoved(before, engine.wrap(ByteBuffer.allocate(0), out));
            case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> {
                ByteBuffer plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
                SSLEngineResult result = engine.unwrap(in.flip(), plain);
                in.compact();
                yield hasMoved(before, result);
            }
            case FINISHED, NOT_HANDSHAKING -> false;
        };
    }

    private static boolean hasMoved(HandshakeStatus before, SSLEngineResult result) {
        return result.bytesConsumed() > 0 || result.bytesProduced() > 0 || result.getHandshakeStatus() != before;
    }
}
