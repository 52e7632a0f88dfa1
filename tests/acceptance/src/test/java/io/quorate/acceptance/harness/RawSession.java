package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.FrameSocket;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;

/// A session without a client library. It neither pings nor reconnects by itself, so the test controls when it is
/// idle.
public final class RawSession implements AutoCloseable {
    private static final int PING_XID = -2;

    private static final int REPLY_TIMEOUT_MILLIS = 120_000;

    private final FrameSocket socket;
    private final ConnectResponse handshake = new ConnectResponse();
    private int xid;

    public RawSession(Member member, int timeoutMillis) throws IOException {
        this(member, timeoutMillis, REPLY_TIMEOUT_MILLIS);
    }

    /// For a server that may never reply.
    public RawSession(Member member, int timeoutMillis, int replyTimeoutMillis) throws IOException {
        this(member, timeoutMillis, replyTimeoutMillis, 0, new byte[16]);
    }

    private RawSession(Member member, int timeoutMillis, int replyTimeoutMillis, long id, byte[] password)
            throws IOException {
        socket = new FrameSocket(member.clientPort(), replyTimeoutMillis);
        try {
            send(out -> new ConnectRequest(0, 0, timeoutMillis, id, password, false).serialize(out, ""));
            handshake.deserialize(receive(), "");
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// The result has the timeout 0 if the session has expired.
    public RawSession resumeAt(Member member) throws IOException {
        return new RawSession(member, timeoutMillis(), REPLY_TIMEOUT_MILLIS, id(), handshake.getPasswd());
    }

    public int timeoutMillis() {
        return handshake.getTimeOut();
    }

    public long id() {
        return handshake.getSessionId();
    }

    public void createEphemeral(String path) throws IOException {
        var create = new CreateRequest(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 1);
        assertThat(ask(ZooDefs.OpCode.create, out -> create.serialize(out, "")).error())
                .isZero();
    }

    public void ping() throws IOException {
        assertThat(ask(PING_XID, ZooDefs.OpCode.ping, _ -> {}).error()).isZero();
    }

    /// Writes the body of a request.
    @FunctionalInterface
    public interface Body {
        void write(BinaryOutputArchive out) throws IOException;
    }

    /// @param body the body of the reply; empty after an error
    public record Reply(int error, BinaryInputArchive body) {}

    /// Sends a request that client libraries may not support, and waits for the reply.
    public Reply ask(int type, Body body) throws IOException {
        return ask(++xid, type, body);
    }

    private Reply ask(int requestXid, int type, Body body) throws IOException {
        send(requestXid, type, body);
        return replyTo(requestXid);
    }

    /// Sends a request without waiting, and returns its xid.
    public int send(int type, Body body) throws IOException {
        send(++xid, type, body);
        return xid;
    }

    private void send(int requestXid, int type, Body body) throws IOException {
        send(out -> {
            new RequestHeader(requestXid, type).serialize(out, "");
            body.write(out);
        });
    }

    /// The next reply, which must be that to this request.
    public Reply replyTo(int requestXid) throws IOException {
        BinaryInputArchive in = receive();
        var reply = new ReplyHeader();
        reply.deserialize(in, "");
        assertThat(reply.getXid()).as("xid of the reply %s", reply).isEqualTo(requestXid);
        return new Reply(reply.getErr(), in);
    }

    /// Blocks until the server closes the connection (true) or sends data (false).
    public boolean isClosed() throws IOException {
        return socket.isEndedWithin(REPLY_TIMEOUT_MILLIS);
    }

    /// Closes only the connection. The session stays until it expires.
    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void send(Body body) throws IOException {
        var frame = new ByteArrayOutputStream();
        body.write(BinaryOutputArchive.getArchive(frame));
        socket.send(List.of(frame.toByteArray()));
    }

    private BinaryInputArchive receive() throws IOException {
        return BinaryInputArchive.getArchive(new ByteArrayInputStream(socket.readFrame()));
    }
}
