package io.quorate.test.server;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;

/// A connection without threads or timeouts, so that a test sees every frame.
final class RawClient implements Closeable {
    static final int TIMEOUT_MILLIS = 30_000;

    final SocketChannel channel;
    private final Socket socket;
    private final DataInputStream in;
    private SessionId session;

    /// Sends a connect request.
    RawClient(String address, SessionId resumed) throws IOException {
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket = channel.socket();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(50_000);
        in = new DataInputStream(socket.getInputStream());
        session = resumed;
        var request = new ConnectRequest(0, Zxid.ZERO, TIMEOUT_MILLIS, resumed, resumed.password(), true, false);
        channel.write(frame(out -> ClientCodec.writeConnectRequest(request, out)));
    }

    /// Opens a new session.
    static RawClient open(String address) throws IOException {
        var client = new RawClient(address, SessionId.NONE);
        client.session = client.readConnectResponse().session();
        return client;
    }

    SessionId session() {
        return session;
    }

    void send(int xid, Request request) throws IOException {
        channel.write(frame(out -> ClientCodec.writeRequest(xid, request, out)));
    }

    void ping() throws IOException {
        send(ClientCodec.PING_XID, new Request.Bare(OpCode.PING));
    }

    static ByteBuffer frame(Consumer<JuteWriter> content) {
        var out = new JuteWriter();
        int begin = out.beginBuffer();
        content.accept(out);
        out.endBuffer(begin);
        return ByteBuffer.wrap(out.toByteArray());
    }

    ConnectResponse readConnectResponse() throws IOException {
        return ClientCodec.readConnectResponse(in.readNBytes(in.readInt()));
    }

    /// Reads a reply or a watch event, and returns its xid.
    int readXid() throws IOException {
        return readReply().xid();
    }

    ClientCodec.ReplyFrame readReply() throws IOException {
        return ClientCodec.readReply(in.readNBytes(in.readInt()));
    }

    /// Waits for the next byte, or for the end of the connection.
    boolean isClosedNext() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
