package io.quorate.harness;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A blocking loopback connection for length-prefixed frames, or for any other bytes that a test wants to send.
public class FrameSocket implements AutoCloseable {
    private static final int MAX_FRAME = 64 << 20;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private final int timeoutMillis;

    public FrameSocket(int port, int timeoutMillis) throws IOException {
        this(connect(port, timeoutMillis), timeoutMillis);
    }

    public FrameSocket(Socket connected, int timeoutMillis) throws IOException {
        this.timeoutMillis = timeoutMillis;
        socket = connected;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = socket.getOutputStream();
    }

    private static Socket connect(int port, int timeoutMillis) throws IOException {
        var socket = new Socket();
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
        return socket;
    }

    /// Sends them in one write. A closed connection shows at the next `receive`.
    public void send(List<byte[]> frames) throws IOException {
        var all = new ByteArrayOutputStream();
        for (byte[] frame : frames) {
            all.writeBytes(
                    ByteBuffer.allocate(Integer.BYTES).putInt(frame.length).array());
            all.writeBytes(frame);
        }
        sendBytes(all.toByteArray());
    }

    public void sendBytes(byte[] bytes) throws IOException {
        try {
            out.write(bytes);
        } catch (SocketException e) {
            // The next read reports the closed connection.
        }
    }

    /// The next frame; null if the server has closed the connection.
    ///
    /// @throws SocketTimeoutException if the server sends nothing
    public byte @Nullable [] receive() throws IOException {
        try {
            int length = in.readInt();
            if (length < 0 || length > MAX_FRAME) {
                throw new AssertionError("a server announced a frame of " + length + " bytes");
            }
            byte[] frame = new byte[length];
            in.readFully(frame);
            return frame;
        } catch (EOFException | SocketException e) {
            return null;
        }
    }

    /// The next frame, which must arrive.
    public byte[] readFrame() throws IOException {
        byte[] frame = receive();
        if (frame == null) {
            throw new EOFException("the server has closed the connection");
        }
        return frame;
    }

    /// Reads text until the server closes the connection.
    public String readToTheEnd() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    public Socket socket() {
        return socket;
    }

    /// Whether the server closes the connection within the timeout, without sending more.
    public boolean isEndedWithin(int millis) throws IOException {
        socket.setSoTimeout(millis);
        in.mark(1);
        try {
            boolean ended = in.read() < 0;
            in.reset();
            return ended;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException e) {
            return true;
        } finally {
            socket.setSoTimeout(timeoutMillis);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
