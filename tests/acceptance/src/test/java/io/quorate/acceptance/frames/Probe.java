package io.quorate.acceptance.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.FrameConnection;
import io.quorate.acceptance.harness.Member;
import java.io.IOException;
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

    private Probe() {}

    static String outcome(FrameCase frames, Member server) throws IOException {
        try (var connection = new FrameConnection(server.clientPort(), PATIENCE_MILLIS)) {
            if (frames.inSession()) {
                connection.sendBytes(HANDSHAKE);
                assertThat(connection.receive()).isNotNull();
            }
            connection.sendBytes(frames.bytes());
            if (frames.awaitsMore()) {
                boolean mustClose = server.flavor() == Flavor.QUORATE && IntendedDifferences.expects(frames);
                return connection.isEndedWithin(mustClose ? PATIENCE_MILLIS : QUIET_MILLIS) ? "closed" : "waiting";
            }
            byte[] answer = connection.receive();
            if (answer == null) {
                return "closed";
            }
            if (!endsSoon(answer)) {
                connection.sendBytes(PING);
            }
            byte[] pong = connection.receive();
            String state = pong == null ? "closed" : pong.length == PONG_BYTES ? "open" : "and more";
            return (frames.inSession() ? reply(answer) : handshake(answer)) + ", " + state;
        } catch (SocketTimeoutException _) {
            return "silent";
        }
    }

    /// Whether the connection is about to end although a ping might still be answered.
    private static boolean endsSoon(byte[] answer) {
        return answer.length == PONG_BYTES
                && ByteBuffer.wrap(answer).getInt(PONG_BYTES - Integer.BYTES) == UNIMPLEMENTED
                && ByteBuffer.wrap(answer).getLong(Integer.BYTES) == -1;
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
