package io.quorate.client;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection that transfers frames: a length of 4 bytes, then the data. One thread reads, one writes, and any
/// thread can close it.
final class FramedConnection implements AutoCloseable {
    private static final int MAX_WORD_BYTES = 1024;

    /// Below TLS, if that is used.
    private final Socket socket;

    private final @Nullable InetAddress address;
    private final InputStream in;
    private final FrameReader frames;
    private final OutputStream out;

    private final long deadlineNanos;
    private boolean hasDeadline = true;
    private int timeoutMillis;

    private FramedConnection(
            Socket socket,
            ServerAddress server,
            @Nullable InetAddress address,
            ClientSettings settings,
            int timeoutMillis,
            long deadlineNanos)
            throws IOException {
        this.socket = socket;
        this.address = address;
        this.timeoutMillis = timeoutMillis;
        this.deadlineNanos = deadlineNanos;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(waitMillis(timeoutMillis, deadlineNanos));
        Tls tls = settings.tls();
        Socket top = tls == null ? socket : tls.over(socket, server);
        this.in = top.getInputStream();
        this.frames = new FrameReader(in, settings.maxFrameBytes());
        this.out = top.getOutputStream();
    }

    /// @param address one of the server's; null if `dialer` opens the connection
    /// @param timeoutMillis for each step
    /// @param limitNanos for all steps together, until {@link #removeDeadline}
    static FramedConnection open(
            ServerAddress server,
            @Nullable InetAddress address,
            @Nullable Dialer dialer,
            ClientSettings settings,
            int timeoutMillis,
            long limitNanos)
            throws IOException {
        long deadlineNanos = System.nanoTime() + limitNanos;
        int connectMillis = waitMillis(timeoutMillis, deadlineNanos);
        Socket socket = dialer == null ? new Socket() : dialer.connect(server, connectMillis);
        try {
            if (dialer == null) {
                socket.connect(new InetSocketAddress(address, server.port()), connectMillis);
            }
            return new FramedConnection(socket, server, address, settings, timeoutMillis, deadlineNanos);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static int waitMillis(int timeoutMillis, long deadlineNanos) {
        long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        return (int) Math.max(1, Math.min(timeoutMillis, leftMillis));
    }

    /// Null if a dialer has opened the connection.
    @Nullable
    InetAddress address() {
        return address;
    }

    /// The timeout of {@link #receive}. Set it before the deadline is removed.
    void readTimeout(int millis) {
        timeoutMillis = millis;
    }

    void removeDeadline() throws IOException {
        hasDeadline = false;
        socket.setSoTimeout(timeoutMillis);
    }

    /// The next frame; waits for it. The next call overwrites it.
    JuteReader receive() throws IOException {
        if (hasDeadline) {
            socket.setSoTimeout(waitMillis(timeoutMillis, deadlineNanos));
        }
        return frames.next();
    }

    /// Whether {@link #receive} would return at once. For the thread that reads.
    boolean hasFrame() {
        return frames.hasFrame();
    }

    /// Whether a part of a frame has arrived.
    boolean isReceiving() {
        return frames.isReceiving();
    }

    /// Sends `frames`, and resets it.
    void send(JuteWriter frames) throws IOException {
        out.write(frames.buffer(), 0, frames.size());
        out.flush();
        frames.reset();
    }

    /// Sends a four-letter word as the first thing on a connection; the server replies and closes it.
    String ask(String word) throws IOException {
        out.write(word.getBytes(StandardCharsets.US_ASCII));
        out.flush();
        return new String(in.readNBytes(MAX_WORD_BYTES), StandardCharsets.US_ASCII).strip();
    }

    /// Also ends blocked reads and writes. It bypasses TLS, whose orderly close would wait for a
    /// silent server.
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // The connection is not used any more.
        }
    }
}
