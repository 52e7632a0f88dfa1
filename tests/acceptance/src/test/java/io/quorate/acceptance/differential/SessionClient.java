package io.quorate.acceptance.differential;

import io.quorate.acceptance.harness.FrameConnection;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The client for one session number of a script. It reconnects, and opens a new session when the old one has
/// ended.
final class SessionClient {
    static final int REPLY_TIMEOUT_MILLIS = 5_000;

    private static final int SHORT_TIMEOUT_MILLIS = 1_500;
    private static final byte[] NO_PASSWORD = new byte[16];
    private static final Frame PING = Frame.of(new Request.Bare(OpCode.PING));

    private final int number;
    private final int port;
    private final Normalizer normalizer;
    private final List<TranscriptLine> transcript;
    private @Nullable FrameConnection line;
    private SessionId session = SessionId.NONE;
    private byte[] password = NO_PASSWORD;
    private int incarnation;
    private long seen;
    private int xid;

    SessionClient(int number, int port, Normalizer normalizer, List<TranscriptLine> transcript) {
        this.transcript = transcript;
        this.number = number;
        this.port = port;
        this.normalizer = normalizer;
    }

    boolean isConnected() {
        return line != null;
    }

    boolean hasSession() {
        return !session.equals(SessionId.NONE);
    }

    /// Connects if necessary. Opens a new session if the old one has ended.
    void connect() throws IOException {
        if (line == null) {
            reconnect(Handshake.PLAIN);
        }
        if (line == null) {
            session = SessionId.NONE;
            password = NO_PASSWORD;
            seen = 0;
            reconnect(Handshake.PLAIN);
        }
        if (line == null) {
            throw new AssertionError("session #" + number + " cannot be opened: " + transcript);
        }
    }

    void reconnect(Handshake handshake) throws IOException {
        reconnect(handshake.request(session, password, seen));
    }

    private void reconnect(ConnectRequest request) throws IOException {
        disconnect();
        FrameConnection fresh = new FrameConnection(port, REPLY_TIMEOUT_MILLIS);
        fresh.send(request);
        byte[] frame = fresh.receive();
        if (frame == null) {
            transcript.add(TranscriptLine.of("no handshake"));
            fresh.close();
            return;
        }
        ConnectResponse response = ClientCodec.readConnectResponse(frame);
        boolean accepted = response.timeoutMillis() > 0;
        if (accepted && !response.session().equals(session)) {
            session = response.session();
            password = response.password();
            normalizer.nameSession(session.value(), "#" + number + "." + ++incarnation);
        }
        transcript.add(TranscriptLine.of(
                "handshake of " + frame.length + " bytes: timeout=" + response.timeoutMillis() + " session="
                        + normalizer.session(response.session().value()) + " password="
                        + (Arrays.equals(response.password(), NO_PASSWORD) ? "none" : "some") + " readOnly="
                        + response.readOnly()));
        if (accepted) {
            line = fresh;
        } else {
            transcript.add(TranscriptLine.of(fresh.receive() == null ? "closed" : "not closed"));
            fresh.close();
        }
    }

    /// Sends a batch, and reads until all replies have arrived or the connection is closed.
    void ask(List<Frame> frames) throws IOException {
        FrameConnection current = Objects.requireNonNull(line);
        Map<Integer, Frame> outstanding = new HashMap<>();
        List<byte[]> bytes = new ArrayList<>();
        for (Frame frame : frames) {
            int own = frame.xid(++xid);
            outstanding.put(own, frame);
            bytes.add(frame.bytes(own, seen));
        }
        current.send(bytes);
        read(current, outstanding, frames.size());
    }

    private void read(FrameConnection current, Map<Integer, Frame> outstanding, int replies) throws IOException {
        int waiting = replies;
        while (waiting > 0) {
            byte[] message = current.receive();
            if (message == null) {
                transcript.add(TranscriptLine.of("closed"));
                disconnect();
                return;
            }
            if (recordMessage(message, outstanding)) {
                waiting--;
            }
        }
    }

    /// @return whether it is a reply
    private boolean recordMessage(byte[] message, Map<Integer, Frame> outstanding) {
        JuteReader in = new JuteReader(message);
        int answered = in.readInt();
        long zxid = in.readLong();
        int error = in.readInt();
        if (answered == ClientCodec.NOTIFICATION_XID) {
            transcript.add(TranscriptLine.of(normalizer.event(zxid, in)));
            return false;
        }
        seen = Math.max(seen, zxid);
        Frame asked = outstanding.get(answered);
        String to = asked == null ? " to nothing that was asked" : "";
        transcript.add(new TranscriptLine(asked, error, normalizer.reply(asked, zxid, error, in) + to));
        return true;
    }

    /// Waits for the server to close the connection. A ping cannot show that, as a closing server may
    /// still answer it.
    void expectEnd() throws IOException {
        if (line != null && line.isEndedWithin(REPLY_TIMEOUT_MILLIS)) {
            transcript.add(TranscriptLine.of("closed"));
            disconnect();
        }
    }

    /// Reads all pending events.
    void readEvents() throws IOException {
        if (line != null) {
            ask(List.of(PING));
        }
    }

    void sendGarbage(byte[] bytes) throws IOException {
        FrameConnection current = Objects.requireNonNull(line);
        current.sendBytes(bytes);
        read(current, Map.of(), Integer.MAX_VALUE);
    }

    /// Opens a new session with a short timeout, sends a batch, and disconnects.
    ///
    /// @return the zxid of the last reply
    long abandonAfter(List<Frame> frames) throws IOException {
        reconnect(
                new ConnectRequest(0, new Zxid(seen), SHORT_TIMEOUT_MILLIS, SessionId.NONE, NO_PASSWORD, true, false));
        ask(frames);
        disconnect();
        return seen;
    }

    void disconnect() throws IOException {
        if (line != null) {
            line.close();
            line = null;
        }
    }
}
