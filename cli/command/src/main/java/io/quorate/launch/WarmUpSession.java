package io.quorate.launch;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/// A session that sends requests to a server on this machine and ignores the results.
final class WarmUpSession implements AutoCloseable {
    private static final int SESSION_MILLIS = 30_000;
    private static final int PASSWORD_BYTES = 16;

    private final Socket socket;
    private final DataInputStream in;
    private final JuteWriter out = new JuteWriter();
    private int xid;

    WarmUpSession(int port) throws IOException {
        socket = new Socket();
        socket.connect(LocalServer.at(port));
        socket.setSoTimeout(SESSION_MILLIS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        int begin = out.beginBuffer();
        ClientCodec.writeConnectRequest(
                new ConnectRequest(0, Zxid.ZERO, SESSION_MILLIS, SessionId.NONE, new byte[PASSWORD_BYTES], true, false),
                out);
        out.endBuffer(begin);
        send();
        in.skipNBytes(in.readInt());
    }

    static Request create(String path, byte[] data) {
        return new Request.Create(OpCode.CREATE, path, data, Acl.OPEN, 0, 0);
    }

    /// Returns after the last reply.
    void ask(List<Request> requests) throws IOException {
        for (Request request : requests) {
            int begin = out.beginBuffer();
            ClientCodec.writeRequest(++xid, request, out);
            out.endBuffer(begin);
        }
        send();
        int answered = 0;
        while (answered < requests.size()) {
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            answered += ClientCodec.readReply(frame).xid() > 0 ? 1 : 0;
        }
    }

    private void send() throws IOException {
        socket.getOutputStream().write(out.buffer(), 0, out.size());
        out.reset();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
