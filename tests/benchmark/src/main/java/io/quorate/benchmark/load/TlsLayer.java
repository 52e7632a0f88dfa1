package io.quorate.benchmark.load;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;

/// The client side of TLS on a socket. Blocks only if the socket is blocking. Used by one thread.
final class TlsLayer {
    private final SSLEngine engine;
    private final SocketChannel channel;

    /// Received bytes that are not decrypted yet. Between calls, this is at most a partial record.
    private final ByteBuffer received;

    /// Encrypted bytes that the socket has not accepted yet.
    private final ByteBuffer unsent;

    private TlsLayer(SSLEngine engine, SocketChannel channel) {
        this.engine = engine;
        this.channel = channel;
        int recordBytes = engine.getSession().getPacketBufferSize();
        received = ByteBuffer.allocate(recordBytes).flip();
        unsent = ByteBuffer.allocate(recordBytes).flip();
    }

    /// Does the handshake on a connected, blocking socket, subject to the socket's timeout.
    static TlsLayer open(SSLContext context, SocketChannel channel) throws IOException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        engine.beginHandshake();
        var layer = new TlsLayer(engine, channel);
        layer.handshake(Channels.newChannel(channel.socket().getInputStream()));
        return layer;
    }

    private void handshake(ReadableByteChannel timedInput) throws IOException {
        ByteBuffer nothing = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        HandshakeStatus next = engine.getHandshakeStatus();
        while (next != HandshakeStatus.NOT_HANDSHAKING) {
            if (next == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (next == HandshakeStatus.NEED_WRAP) {
                write(ByteBuffer.allocate(0));
            } else if (read(timedInput, nothing) < 0) {
                throw new EOFException("the server closed the connection during the TLS handshake");
            }
            next = engine.getHandshakeStatus();
        }
    }

    /// Reads the server's first record from the blocking socket, subject to its timeout. Empty if the server closes.
    byte[] readFirstRecord() throws IOException {
        ReadableByteChannel timedInput = Channels.newChannel(channel.socket().getInputStream());
        ByteBuffer plaintext = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        int read = 0;
        while (read == 0) {
            read = read(timedInput, plaintext);
        }
        return Arrays.copyOf(plaintext.array(), plaintext.position());
    }

    /// Like {@link SocketChannel#read}. Also returns 0 if only a partial record has arrived.
    int read(ByteBuffer to) throws IOException {
        return read(channel, to);
    }

    private int read(ReadableByteChannel from, ByteBuffer to) throws IOException {
        int before = to.position();
        // Several handshake records may arrive together, so the buffered ones are processed before the next read.
        if (!decrypt(to)) {
            received.compact();
            int read = from.read(received);
            received.flip();
            if (read < 0) {
                return -1;
            }
            decrypt(to);
        }
        return to.position() - before;
    }

    /// @return whether there was a whole record
    private boolean decrypt(ByteBuffer to) throws IOException {
        boolean some = false;
        while (received.hasRemaining()) {
            SSLEngineResult result = engine.unwrap(received, to);
            if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                throw new IOException("the server's message is too long for a buffer of " + to.capacity() + " bytes");
            }
            if (result.bytesConsumed() == 0) {
                break;
            }
            some = true;
        }
        return some;
    }

    /// @return whether the socket has accepted all bytes so far; if not, call again when it is writable
    boolean write(ByteBuffer from) throws IOException {
        while (flush()) {
            if (!from.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) {
                return true;
            }
            SSLEngineResult result = engine.wrap(from, unsent.clear());
            unsent.flip();
            if (result.getStatus() == Status.CLOSED) {
                throw new EOFException("the server has closed the TLS session");
            }
        }
        return false;
    }

    private boolean flush() throws IOException {
        if (unsent.hasRemaining()) {
            channel.write(unsent);
        }
        return !unsent.hasRemaining();
    }
}
