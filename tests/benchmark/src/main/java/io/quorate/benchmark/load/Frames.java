package io.quorate.benchmark.load;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.function.Consumer;

/// Encodes frames, each with its length first, and reads small frames from a blocking stream.
public final class Frames {
    /// The connect request for a new session.
    static final byte[] NEW_SESSION = connect(Zxid.ZERO, Load.SESSION_MILLIS, SessionId.NONE, new byte[16]);

    private static final int MAX_READ_BYTES = 1024;

    private Frames() {}

    public static byte[] connect(Zxid lastZxid, int timeoutMillis, SessionId session, byte[] password) {
        var request = new ConnectRequest(0, lastZxid, timeoutMillis, session, password, true, false);
        return of(out -> ClientCodec.writeConnectRequest(request, out));
    }

    public static byte[] request(int xid, Request request) {
        return of(out -> ClientCodec.writeRequest(xid, request, out));
    }

    public static byte[] of(Consumer<JuteWriter> content) {
        var out = new JuteWriter();
        int begin = out.beginBuffer();
        content.accept(out);
        out.endBuffer(begin);
        return out.toByteArray();
    }

    static ConnectResponse readSession(Endpoint server, DataInputStream in) throws IOException {
        ConnectResponse response = ClientCodec.readConnectResponse(read(server, in));
        if (response.timeoutMillis() <= 0) {
            throw new LoadFailure(server + " refused the session");
        }
        return response;
    }

    static byte[] read(Endpoint server, DataInputStream in) throws IOException {
        try {
            int length = in.readInt();
            if (length < 0 || length > MAX_READ_BYTES) {
                throw new LoadFailure(server + " sent a frame of " + length + " bytes");
            }
            byte[] frame = new byte[length];
            in.readFully(frame);
            return frame;
        } catch (EOFException | SocketTimeoutException e) {
            throw new IOException(server + " did not reply: " + e, e);
        }
    }
}
