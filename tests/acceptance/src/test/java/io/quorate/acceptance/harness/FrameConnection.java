package io.quorate.acceptance.harness;

import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A connection that sends and receives frames.
public final class FrameConnection implements AutoCloseable {
    private static final int MAX_FRAME = 1 << 22;

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private final OutputStream out;
    private final int timeoutMillis;

    public FrameConnection(int port, int timeoutMillis) throws IOException {
        this.timeoutMillis = timeoutMillis;
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(timeoutMillis);
        in = new DataInputStream(new java.io.BufferedInputStream(socket.getInputStream()));
        out = socket.getOutputStream();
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

    public void send(JuteWriter frame) throws IOException {
        send(List.of(frame.toByteArray()));
    }

    public void send(ConnectRequest handshake) throws IOException {
        var frame = new JuteWriter();
        ClientCodec.writeConnectRequest(handshake, frame);
        send(frame);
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
