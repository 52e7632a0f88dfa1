package io.quorate.client;

import io.quorate.protocol.JuteWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A connection that transfers frames: a length of 4 bytes, then the data. One thread reads, one writes, and any
/// thread can close it.
final class FramedConnection implements AutoCloseable {
    private static final int MAX_WORD_BYTES = 1024;
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Socket socket;
    private final int maxFrameBytes;
    private final DataInputStream in;
    private final OutputStream out;

    private FramedConnection(Socket socket, int maxFrameBytes) throws IOException {
        this.socket = socket;
        this.maxFrameBytes = maxFrameBytes;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        this.out = socket.getOutputStream();
    }

    /// @param dialer null to connect to the addresses of the server
    static FramedConnection open(
            ServerAddress server, int timeoutMillis, ClientSettings settings, @Nullable Dialer dialer)
            throws IOException {
        if (dialer == null) {
            return open(server, timeoutMillis, settings);
        }
        Socket socket = dialer.connect(server, timeoutMillis);
        try {
            return over(socket, server, timeoutMillis, settings);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static FramedConnection over(
            Socket socket, ServerAddress server, int timeoutMillis, ClientSettings settings) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
        Tls tls = settings.tls();
        return new FramedConnection(tls == null ? socket : tls.over(socket, server), settings.maxFrameBytes());
    }

    /// Tries each address of the host in turn; `timeoutMillis` is for all of them together.
    private static FramedConnection open(ServerAddress server, int timeoutMillis, ClientSettings settings)
            throws IOException {
        InetAddress[] addresses = InetAddress.getAllByName(server.host());
        int share = Math.max(1, timeoutMillis / addresses.length);
        IOException refusal = null;
        for (InetAddress address : addresses) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, server.port()), share);
                return over(socket, server, share, settings);
            } catch (IOException e) {
                socket.close();
                refusal = refusal == null ? e : refusal;
            }
        }
        throw refusal == null ? new IOException("no address for " + server.host()) : refusal;
    }

    /// The timeout of {@link #receive}.
    void readTimeout(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    /// The next frame; waits for it.
    byte[] receive() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > maxFrameBytes) {
            throw new IOException("an answer of " + length + " bytes; this client takes at most " + maxFrameBytes
                    + " (jute.maxbuffer)");
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return frame;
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

    /// Also ends blocked reads and writes.
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // The connection is not used any more.
        }
    }
}
