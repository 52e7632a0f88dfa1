package io.quorate.transport;

import io.quorate.Loopback;
import io.quorate.harness.Ports;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.election.ElectionSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;

/// An election peer on a plain socket.
public final class RawPeer extends RawClient {
    public RawPeer(int port) throws IOException {
        super(port);
    }

    public RawPeer(Socket socket) throws IOException {
        super(socket);
    }

    /// Reads the hello, which must arrive in one piece, because ZooKeeper reads the address with a single call.
    public ElectionCodec.Hello readHello() throws IOException {
        InputStream in = socket().getInputStream();
        byte[] hello = in.readNBytes(1);
        for (int left = in.available();
                left > 0 && ElectionCodec.sizeOfHello(hello, 0, hello.length) != hello.length;
                left--) {
            hello = concat(hello, in.readNBytes(1));
        }
        return ElectionCodec.readHello(hello);
    }

    public ElectionNotification readNotification() throws IOException {
        return ElectionCodec.read(readFrame());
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

    /// A real port to talk to. An address with port 0 gets a vacant port.
    public static ElectionPort port(long id, Inbox inbox, InetSocketAddress... addresses) {
        var settings =
                new ElectionSettings(new ServerId(id), 1, Loopback.TIMEOUT_MILLIS, Loopback.TIMEOUT_MILLIS, false);
        ElectionPort port = new ElectionPort(settings, PeerSecurity.NONE, inbox);
        listenAt(port, addresses);
        return port;
    }

    /// Listens on the addresses, and advertises them.
    public static void listenAt(ElectionPort port, InetSocketAddress... addresses) {
        List<InetSocketAddress> all = Stream.of(addresses)
                .map(at -> at.getPort() == 0 ? new InetSocketAddress(at.getAddress(), Ports.reserve()) : at)
                .toList();
        port.listenAt(
                all,
                all.stream()
                        .map(at -> (at.isUnresolved()
                                        ? at.getHostString()
                                        : at.getAddress().getHostAddress()) + ":" + at.getPort())
                        .toList());
    }
}
