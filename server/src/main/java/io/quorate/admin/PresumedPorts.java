package io.quorate.admin;

import io.quorate.admin.ServerStats.Configured;
import io.quorate.admin.ServerStats.Peer;
import io.quorate.model.HostPort;
import java.util.List;

/// Derives the client ports of other members from this server's. Generated configurations keep client ports out of the
/// `server.N` lines, since old Curator loses its chroot with them. They have one of two layouts: the same ports on each
/// host, or ports that rise with the id on one host.
final class PresumedPorts {
    private PresumedPorts() {}

    static List<Peer> added(List<Peer> peers, Configured configured) {
        return peers.stream()
                .filter(peer -> peer.id() == configured.serverId())
                .findFirst()
                .map(own -> peers.stream()
                        .map(peer -> added(peer, own, configured.clientPort(), configured.secureClientPort()))
                        .toList())
                .orElse(peers);
    }

    /// @param port that of `own` for clients; negative if it has none. Likewise `securePort`
    static Peer added(Peer peer, Peer own, int port, int securePort) {
        int shift = quorumPort(peer) - quorumPort(own);
        boolean fits = shift == (peer.host().equals(own.host()) ? peer.id() - own.id() : 0);
        if (!fits || !(peer.clientAddress() + peer.secureClientAddress()).isEmpty()) {
            return peer;
        }
        return new Peer(
                peer.id(),
                peer.host(),
                peer.quorumAddresses(),
                peer.electionAddresses(),
                address(peer, port, shift),
                address(peer, securePort, shift),
                peer.votes());
    }

    private static int quorumPort(Peer peer) {
        String address = peer.quorumAddresses().getFirst();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    private static String address(Peer peer, int port, int shift) {
        int shifted = port + shift;
        return port > 0 && shifted > 0 && shifted <= HostPort.MAX_PORT
                ? new HostPort(peer.host(), shifted).toString()
                : "";
    }
}
