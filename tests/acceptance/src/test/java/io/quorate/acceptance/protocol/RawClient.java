package io.quorate.acceptance.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.FrameConnection;
import io.quorate.acceptance.harness.Member;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.ReplyFrame;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/// A session that sends requests without a client library.
public final class RawClient implements AutoCloseable {
    static final String SUCCESS = "supported";

    private static final int TIMEOUT_MILLIS = 60_000;

    private final FrameConnection connection;
    private int xid;

    public RawClient(Member server) throws IOException {
        connection = new FrameConnection(server.clientPort(), TIMEOUT_MILLIS);
        connection.send(new ConnectRequest(0, Zxid.ZERO, TIMEOUT_MILLIS, SessionId.NONE, new byte[16], true, false));
        assertThat(connection.receive()).as("the reply to the handshake").isNotNull();
    }

    /// The answer to a request; null if the connection was closed instead.
    public @Nullable ReplyFrame ask(Request request) throws IOException {
        int number = switch (request.op()) {
            case PING -> ClientCodec.PING_XID;
            case AUTH -> ClientCodec.AUTH_XID;
            default -> ++xid;
        };
        JuteWriter frameWriter = new JuteWriter();
        ClientCodec.writeRequest(number, request, frameWriter);
        connection.send(frameWriter);
        for (byte[] frame = connection.receive(); frame != null; frame = connection.receive()) {
            ReplyFrame reply = ClientCodec.readReply(frame);
            if (reply.xid() != ClientCodec.NOTIFICATION_XID) {
                return reply;
            }
        }
        return null;
    }

    /// The reply as text: `yes`, or the error and whether the connection was closed after it.
    String outcome(Request request) throws IOException {
        ReplyFrame reply = ask(request);
        if (reply == null) {
            return "closed";
        }
        if (reply.errorCode() == 0) {
            return SUCCESS;
        }
        return error(reply.errorCode()) + (isClosed() ? ", then the connection closes" : "");
    }

    static String error(int code) {
        Code known = Code.get(code);
        return (known == null ? "?" : known.name()) + " (" + code + ")";
    }

    /// Whether the server has closed the connection. It takes two pings, as a closing server may still answer the
    /// first.
    private boolean isClosed() throws IOException {
        ReplyFrame late = ask(new Request.Bare(OpCode.PING));
        return late == null || ask(new Request.Bare(OpCode.PING)) == null;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
