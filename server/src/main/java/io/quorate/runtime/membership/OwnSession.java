package io.quorate.runtime.membership;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.runtime.configuration.ProcessScheme;
import io.quorate.runtime.monitoring.LiveServerStats;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.function.Consumer;

/// A session of a server with itself, as the super user. Each call blocks. It sends no pings and never reconnects.
final class OwnSession implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int PASSWORD_BYTES = 16;

    private final Socket socket;
    private int lastXid;

    /// The server has replied with an error.
    static final class RejectedException extends IOException {
        private static final long serialVersionUID = 1;

        private final int code;

        private RejectedException(int code) {
            super("the reply is " + ErrorCode.of(code));
            this.code = code;
        }

        boolean is(ErrorCode error) {
            return code == error.code();
        }
    }

    private OwnSession(Socket socket) {
        this.socket = socket;
    }

    static OwnSession open(LiveServerStats server) throws IOException {
        OwnSession session = new OwnSession(server.connect(TIMEOUT_MILLIS));
        try {
            session.logIn();
            return session;
        } catch (IOException e) {
            session.close();
            throw e;
        }
    }

    /// Sends one request in a session of its own.
    static void send(LiveServerStats server, Request request) throws IOException {
        try (OwnSession session = open(server)) {
            try {
                session.call(request);
            } finally {
                session.end();
            }
        }
    }

    private void logIn() throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        var connect =
                new ConnectRequest(0, Zxid.ZERO, TIMEOUT_MILLIS, SessionId.NONE, new byte[PASSWORD_BYTES], true, false);
        write(out -> ClientCodec.writeConnectRequest(connect, out));
        if (ClientCodec.readConnectResponse(read()).timeoutMillis() <= 0) {
            throw new IOException("the server opens no session");
        }
        exchange(ClientCodec.AUTH_XID, new Request.Auth(0, ProcessScheme.NAME, ProcessScheme.credentials()));
    }

    Response call(Request request) throws IOException {
        return ClientCodec.readResponse(
                request.op(), exchange(++lastXid, request).body());
    }

    private void end() {
        try {
            exchange(++lastXid, new Request.Bare(OpCode.CLOSE_SESSION));
        } catch (IOException ignored) {
            // The session expires.
        }
    }

    private ClientCodec.ReplyFrame exchange(int xid, Request request) throws IOException {
        write(out -> ClientCodec.writeRequest(xid, request, out));
        ClientCodec.ReplyFrame reply = ClientCodec.readReply(read());
        if (reply.errorCode() != ErrorCode.OK.code()) {
            throw new RejectedException(reply.errorCode());
        }
        return reply;
    }

    private void write(Consumer<JuteWriter> content) throws IOException {
        JuteWriter out = new JuteWriter();
        int begin = out.beginBuffer();
        content.accept(out);
        out.endBuffer(begin);
        socket.getOutputStream().write(out.buffer(), 0, out.size());
    }

    private byte[] read() throws IOException {
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            return frame;
        } catch (EOFException e) {
            throw new IOException("the server has closed the connection", e);
        }
    }

    /// Closes only the connection. The session and its ephemeral znodes remain until they time out.
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // The connection is not used any more.
        }
    }
}
