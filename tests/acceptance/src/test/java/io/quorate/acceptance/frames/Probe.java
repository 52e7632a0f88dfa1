package io.quorate.acceptance.frames;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/// Sends the bytes of a case to a server and describes the outcome in one line.
///
/// The server replies or closes the connection. For an incomplete frame, the probe waits briefly to see that
/// nothing happens. After a reply, a ping shows whether the connection is still open. It is not sent earlier:
/// closing a socket with unread input resets the connection, and the reply may be lost.
final class Probe {
    private static final int PATIENCE_MILLIS = 20_000;
    private static final int QUIET_MILLIS = 150;
    private static final int PONG_BYTES = 16;
    private static final int UNIMPLEMENTED = -6;
    private static final byte[] PING = Bytes.header(-2, 11).framed();
    private static final byte[] HANDSHAKE = Bytes.newSession(30_000);

    private final int port;

    Probe(int port) {
        this.port = port;
    }

    String outcome(FrameCase frames) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PATIENCE_MILLIS);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            if (frames.inSession()) {
                socket.getOutputStream().write(HANDSHAKE);
                frame(in);
            }
            StringBuilder outcome = new StringBuilder();
            try {
                socket.getOutputStream().write(frames.bytes());
                if (frames.awaitsMore()) {
                    socket.setSoTimeout(QUIET_MILLIS);
                }
                byte[] answer = frame(in);
                outcome.append(frames.inSession() ? reply(answer) : handshake(answer))
                        .append(", ");
                if (!endsSoon(answer)) {
                    socket.getOutputStream().write(PING);
                }
                byte[] pong = frame(in);
                return outcome.append(pong.length == PONG_BYTES ? "open" : "and more")
                        .toString();
            } catch (SocketTimeoutException _) {
                return outcome.append(frames.awaitsMore() ? "waiting" : "silent")
                        .toString();
            } catch (EOFException | SocketException _) {
                // A reset counts as closed: which of the two occurs depends on timing.
                return outcome.append("closed").toString();
            }
        }
    }

    /// Whether the connection is about to end although a ping might still be answered.
    private static boolean endsSoon(byte[] answer) {
        return answer.length == PONG_BYTES
                && ByteBuffer.wrap(answer).getInt(PONG_BYTES - Integer.BYTES) == UNIMPLEMENTED
                && ByteBuffer.wrap(answer).getLong(Integer.BYTES) == -1;
    }

    private static byte[] frame(DataInputStream in) throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return frame;
    }

    private static String handshake(byte[] frame) {
        ByteBuffer in = ByteBuffer.wrap(frame);
        int version = in.getInt();
        int timeout = in.getInt();
        boolean accepted = in.getLong() != 0;
        int password = in.getInt();
        return "%s version %d timeout %d password of %d, %d bytes"
                .formatted(accepted ? "accepted" : "refused", version, timeout, password, frame.length);
    }

    private static String reply(byte[] frame) {
        ByteBuffer in = ByteBuffer.wrap(frame);
        int xid = in.getInt();
        long zxid = in.getLong();
        int error = in.getInt();
        String at = zxid > 0 ? "some zxid" : "zxid " + zxid;
        return "xid %d %s error %d body of %d".formatted(xid, at, error, frame.length - 16);
    }
}
