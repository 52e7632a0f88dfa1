package io.quorate.transport.quorum;

import io.quorate.model.ServerId;
import io.quorate.replica.LinkId;
import java.net.InetSocketAddress;

/// The socket of a link, for monitoring.
///
/// @param learner the id of the other server, if that is the learner; otherwise 0
/// @param queued the number of buffers waiting to be sent, each with several packets
public record PeerSocket(LinkId link, ServerId learner, InetSocketAddress remote, int localPort, int queued) {
    /// Such as `10.0.0.2:2888`.
    public String remoteText() {
        return remote.getAddress().getHostAddress() + ":" + remote.getPort();
    }

    /// As `java.net.Socket` prints itself, which ZooKeeper shows.
    public String socketText() {
        String address = remote.getAddress().getHostAddress();
        String name = remote.getHostString().equals(address) ? "" : remote.getHostString();
        return "Socket[addr=%s/%s,port=%d,localport=%d]".formatted(name, address, remote.getPort(), localPort);
    }
}
