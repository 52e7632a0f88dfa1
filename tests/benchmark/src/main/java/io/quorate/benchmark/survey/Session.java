package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.check;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Frames;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.harness.FrameSocket;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.ReplyFrame;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage.Notification;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/// A blocking session that sends any request, and decodes every reply. An unexpected reply is a {@link LoadFailure}.
final class Session implements AutoCloseable {
    /// Outlasts the longest measurement, since an idle session sends no pings.
    static final int TIMEOUT_MILLIS = 3_600_000;

    static final int REPLY_TIMEOUT_MILLIS = 30_000;

    private final Endpoint server;
    private final int inFlight;
    private final Queue<Notification> events = new ArrayDeque<>();
    private FrameSocket socket;
    private SessionId id = SessionId.NONE;
    private byte[] password = new byte[16];
    private Zxid lastZxid = Zxid.ZERO;
    private int lastXid;

    Session(Endpoint server, int inFlight) throws IOException {
        this.server = server;
        this.inFlight = inFlight;
        socket = connect(server);
        handshake();
    }

    static FrameSocket connect(Endpoint server) throws IOException {
        Socket socket = server.newSocket();
        socket.connect(server.address(), REPLY_TIMEOUT_MILLIS);
        return new FrameSocket(socket, REPLY_TIMEOUT_MILLIS);
    }

    private void handshake() throws IOException {
        socket.sendBytes(Frames.connect(lastZxid, TIMEOUT_MILLIS, id, password));
        ConnectResponse response = ClientCodec.readConnectResponse(socket.readFrame());
        check(response.timeoutMillis() > 0 && (id.equals(SessionId.NONE) || id.equals(response.session())), response);
        id = response.session();
        password = response.password();
    }

    /// Resumes the session on a new connection, which has no watches and no logins.
    void reconnect() throws IOException {
        socket.close();
        socket = connect(server);
        handshake();
    }

    void logIn(String user, String secret) throws IOException {
        call(new Request.Auth(0, "digest", (user + ":" + secret).getBytes(UTF_8)));
    }

    /// The number of requests so far, without pings and logins.
    int requests() {
        return lastXid;
    }

    Zxid lastZxid() {
        return lastZxid;
    }

    Response call(Request request) throws IOException {
        return call(List.of(request)).getFirst();
    }

    List<Response> call(List<? extends Request> requests) throws IOException {
        return call(requests, ErrorCode.OK);
    }

    /// Sends the requests in batches, each after the replies to the previous one.
    List<Response> call(List<? extends Request> requests, ErrorCode expected) throws IOException {
        var responses = new ArrayList<Response>();
        for (int first = 0; first < requests.size(); first += inFlight) {
            List<? extends Request> batch = requests.subList(first, Math.min(first + inFlight, requests.size()));
            int[] xids = batch.stream().mapToInt(this::nextXid).toArray();
            var frames = new ByteArrayOutputStream();
            for (int i = 0; i < xids.length; i++) {
                frames.writeBytes(Frames.request(xids[i], batch.get(i)));
            }
            socket.sendBytes(frames.toByteArray());
            for (int i = 0; i < xids.length; i++) {
                responses.add(reply(xids[i], batch.get(i).op(), expected));
            }
        }
        return responses;
    }

    private int nextXid(Request request) {
        return switch (request.op()) {
            case PING -> ClientCodec.PING_XID;
            case AUTH -> ClientCodec.AUTH_XID;
            default -> ++lastXid;
        };
    }

    private Response reply(int xid, OpCode op, ErrorCode expected) throws IOException {
        ReplyFrame reply = ClientCodec.readReply(socket.readFrame());
        while (reply.xid() == ClientCodec.NOTIFICATION_XID) {
            events.add(ClientCodec.readNotification(reply.zxid(), reply.body()));
            reply = ClientCodec.readReply(socket.readFrame());
        }
        ErrorCode error = ErrorCode.of(reply.errorCode());
        if (reply.xid() != xid || error != expected) {
            throw new LoadFailure(
                    "%s with xid %d got %s with xid %d; expected %s".formatted(op, xid, error, reply.xid(), expected));
        }
        lastZxid = reply.zxid().value() > lastZxid.value() ? reply.zxid() : lastZxid;
        Response response = error == ErrorCode.OK ? ClientCodec.readResponse(op, reply.body()) : new Response.Empty();
        if (response instanceof Response.Multi(List<Response.Result> results)) {
            check(results.stream().allMatch(result -> result.error() == ErrorCode.OK), response);
        }
        return response;
    }

    /// Waits for the next watch event, which must be this one.
    void expect(EventType type, String path) throws IOException {
        Notification event = events.poll();
        if (event == null) {
            ReplyFrame frame = ClientCodec.readReply(socket.readFrame());
            check(frame.xid() == ClientCodec.NOTIFICATION_XID, frame);
            event = ClientCodec.readNotification(frame.zxid(), frame.body());
        }
        check(event.type() == type && event.path().equals(path), event);
    }

    /// Ends the session. Fails if it has got an event that was not expected.
    @Override
    public void close() throws IOException {
        try (FrameSocket _ = socket) {
            call(new Request.Bare(OpCode.CLOSE_SESSION));
            check(events.isEmpty(), events);
        }
    }
}
