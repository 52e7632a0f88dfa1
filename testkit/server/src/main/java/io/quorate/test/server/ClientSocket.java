package io.quorate.test.server;

import io.quorate.transport.tls.Certificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// The buffered socket of a client connection, plaintext or TLS.
final class ClientSocket {
    private static final int BUFFER_BYTES = 16 << 10;

    /// The first byte of a TLS handshake. No frame or four-letter word starts with it.
    private static final int TLS_HANDSHAKE = 0x16;

    private final SocketChannel channel;
    private final @Nullable Certificates certificates;
    private final boolean allowsPlain;
    private final ArrayDeque<ByteBuffer> out = new ArrayDeque<>();
    private final ByteBuffer readBuffer = ByteBuffer.allocate(BUFFER_BYTES);
    private ByteBuffer in = ByteBuffer.allocate(0);
    private @Nullable TlsLayer tls;
    private boolean hasRead;
    private long unwrittenBytes;

    /// @param certificates null if the port has no TLS
    ClientSocket(SocketChannel channel, @Nullable Certificates certificates, boolean allowsPlain) {
        this.channel = channel;
        this.certificates = certificates;
        this.allowsPlain = allowsPlain;
    }

    SelectionKey register(Selector selector, EnsembleThread.SocketHandler handler) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        return channel.configureBlocking(false).register(selector, 0, handler);
    }

    InetSocketAddress remote() {
        return (InetSocketAddress) channel.socket().getRemoteSocketAddress();
    }

    boolean isEncrypted() {
        return tls != null;
    }

    /// Returns the subject of the client's certificate, or null if there is no certificate.
    @Nullable
    String subject() {
        return tls == null ? null : tls.subject();
    }

    /// Returns the plaintext that has been read but not yet consumed.
    ByteBuffer in() {
        if (!in.hasRemaining() && in.capacity() > 0) {
            in = ByteBuffer.allocate(0);
        }
        return in;
    }

    /// @return false if the client has closed the connection
    boolean read() throws IOException {
        int count = channel.read(readBuffer.clear());
        readBuffer.flip();
        if (count <= 0) {
            return count == 0;
        }
        if (!hasRead && certificates != null && (!allowsPlain || readBuffer.get(0) == TLS_HANDSHAKE)) {
            tls = new TlsLayer(certificates.engineFor(remote()), plain -> in = concat(in, plain), this::queue);
        }
        hasRead = true;
        if (tls != null) {
            return tls.decrypt(readBuffer);
        }
        in = concat(in, readBuffer);
        return true;
    }

    /// Concatenates the remaining bytes of both buffers. Reuses the first buffer if it is large enough.
    static ByteBuffer concat(ByteBuffer first, ByteBuffer second) {
        int bytes = first.remaining() + second.remaining();
        ByteBuffer both = bytes <= first.capacity()
                ? first.compact()
                : ByteBuffer.allocate(Math.max(bytes, 2 * first.capacity())).put(first);
        return both.put(second).flip();
    }

    /// Queues bytes for the next {@link #write}.
    void add(ByteBuffer bytes) throws IOException {
        if (tls == null) {
            queue(bytes);
        } else {
            tls.encrypt(bytes);
        }
    }

    private void queue(ByteBuffer bytes) {
        unwrittenBytes += bytes.remaining();
        out.add(bytes);
    }

    long unwrittenBytes() {
        return unwrittenBytes;
    }

    /// Writes as many queued bytes as the socket accepts.
    void write() throws IOException {
        if (!out.isEmpty()) {
            unwrittenBytes -= channel.write(out.toArray(ByteBuffer[]::new));
            out.removeIf(bytes -> !bytes.hasRemaining());
        }
    }

    /// Shuts down the output, so the client reads end-of-stream.
    void shutdownOutput() throws IOException {
        if (tls != null) {
            tls.closeOutbound();
            write();
        }
        channel.shutdownOutput();
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    void close() {
        out.clear();
        unwrittenBytes = 0;
        try {
            channel.close();
        } catch (IOException ignored) {
            // The socket is unusable either way.
        }
    }
}
