package io.quorate.test.server;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// The server side of TLS for one connection. All work is done on the calling thread.
final class TlsLayer {
    private final SSLEngine engine;
    private final Consumer<ByteBuffer> received;
    private final Consumer<ByteBuffer> toSend;

    /// The bytes of an incomplete TLS record.
    private ByteBuffer unread = ByteBuffer.allocate(0);

    TlsLayer(SSLEngine engine, Consumer<ByteBuffer> received, Consumer<ByteBuffer> toSend) {
        this.engine = engine;
        this.received = received;
        this.toSend = toSend;
    }

    /// @return false if the client has closed the TLS session
    boolean decrypt(ByteBuffer bytes) throws SSLException {
        unread = ClientSocket.concat(unread, bytes);
        while (!engine.isInboundDone() && !engine.isOutboundDone()) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> encrypt(ByteBuffer.allocate(0));
                default -> {
                    ByteBuffer plain = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
                    if (engine.unwrap(unread, plain).getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
                        return true;
                    }
                    received.accept(plain.flip());
                }
            }
        }
        return false;
    }

    void encrypt(ByteBuffer plain) throws SSLException {
        ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        do {
            if (engine.wrap(plain, record.clear()).bytesProduced() == 0 && plain.hasRemaining()) {
                throw new SSLException("the TLS connection accepts no more data");
            }
            toSend.accept(ByteBuffer.wrap(Arrays.copyOf(record.array(), record.position())));
        } while (plain.hasRemaining());
    }

    void closeOutbound() throws SSLException {
        engine.closeOutbound();
        encrypt(ByteBuffer.allocate(0));
    }

    /// Returns the subject of the client's certificate, or null if there is no certificate.
    @Nullable
    String subject() {
        try {
            return engine.getSession().getPeerPrincipal().getName();
        } catch (SSLPeerUnverifiedException ignored) {
            return null;
        }
    }
}
