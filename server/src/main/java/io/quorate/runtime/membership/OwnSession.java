package io.quorate.runtime.membership;

import static io.quorate.runtime.membership.LocalServer.TIMEOUT_MILLIS;

import io.quorate.model.ErrorCode;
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

/// A session of a server with itself, over a socket.
final class OwnSession implements LocalServer.Session {
    private static final int PASSWORD_BYTES = 16;

    private final Socket socket;
    private int lastXid;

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

    @Override
    public Response call(Request request) throws IOException {
        return ClientCodec.readResponse(
                request.op(), exchange(++lastXid, request).body());
    }

    private ClientCodec.ReplyFrame exchange(int xid, Request request) throws IOException {
        write(out -> ClientCodec.writeRequest(xid, request, out));
        ClientCodec.ReplyFrame reply = ClientCodec.readReply(read());
        if (reply.errorCode() != ErrorCode.OK.code()) {
            throw new LocalServer.RejectedException(reply.errorCode());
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

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException ignored) {
            // The connection is not used any more.
        }
    }
}
