package io.quorate.transport;

import io.quorate.Loopback;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;

/// An election peer on a plain socket.
public final class RawPeer implements AutoCloseable {
    private static final int PIECE_BYTES = 4096;

    private final Socket socket;
    private final PushbackInputStream pieces;
    private final DataInputStream in;

    public RawPeer(int port) throws IOException {
        this(Loopback.connect(port));
    }

    public RawPeer(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Loopback.TIMEOUT_MILLIS);
        pieces = new PushbackInputStream(socket.getInputStream(), PIECE_BYTES);
        in = new DataInputStream(pieces);
    }

    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /// Reads the hello, which must arrive in one piece, because ZooKeeper reads the address with a single call.
    public ElectionCodec.Hello readHello() throws IOException {
        byte[] piece = new byte[PIECE_BYTES];
        int read = Math.max(0, pieces.read(piece));
        int size = ElectionCodec.sizeOfHello(piece, 0, read);
        pieces.unread(piece, size, read - size);
        return ElectionCodec.readHello(Arrays.copyOf(piece, size));
    }

    public ElectionNotification readNotification() throws IOException {
        byte[] body = new byte[in.readInt()];
        in.readFully(body);
        return ElectionCodec.read(body);
    }

    public boolean isClosed() throws IOException {
        try {
            return in.read() < 0;
        } catch (SocketException _) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /// A hello with the given addresses; none for the bare id of old servers.
    public static byte[] hello(long server, String... addresses) {
        return ElectionCodec.writeHello(new ElectionCodec.Hello(new ServerId(server), List.of(addresses)));
    }

    /// A vote for the server with this number.
    public static ElectionNotification notification(long number) {
        Vote vote = new Vote(new ServerId(number), new Zxid(0x100000001L), 1, 1);
        return new ElectionNotification(ServerState.LOOKING, vote, 2, "version=0");
    }

    public static byte[] framed(ElectionNotification notification) {
        return RawClient.framed(ElectionCodec.write(notification));
    }
}
