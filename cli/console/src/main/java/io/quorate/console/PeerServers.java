package io.quorate.console;

import io.quorate.admin.ServerStats;
import io.quorate.client.ServerAddress;
import io.quorate.model.ServerId;
import io.quorate.probe.Hosts;
import io.quorate.probe.RunningServer;
import io.quorate.replica.Status;
import io.quorate.survey.MemberLines;
import io.quorate.survey.Part;
import io.quorate.survey.ReportedConditions;
import io.quorate.survey.Surveyor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/// The other servers of this server's ensemble, and how they are asked. Thread-safe.
record PeerServers(ServerStats stats, PeerProbe probe) {
    /// Where a server is asked.
    record Port(ServerAddress address, boolean tls) {}

    List<ServerStats.Peer> others() {
        long self = stats.configured().serverId();
        return stats.reachablePeers().stream().filter(peer -> peer.id() != self).toList();
    }

    /// Blocks until the server has replied or timed out; empty if its client port is unknown.
    ///
    /// @param more asks for what the page needs besides `srvr`
    Optional<RunningServer> ask(ServerStats.Peer peer, BiFunction<Surveyor, RunningServer, RunningServer> more) {
        return likelyPort(peer).map(port -> {
            Surveyor surveyor = probe.surveyor(port.tls());
            RunningServer server = surveyor.explain(surveyor.ask(port.address()));
            return more.apply(surveyor, identified(server, peer, stats.status()));
        });
    }

    Optional<RunningServer> ask(ServerStats.Peer peer, Part part) {
        return ask(peer, (surveyor, server) -> surveyor.add(server, part));
    }

    /// Empty if the list of servers does not contain its client address.
    static Optional<Port> port(ServerStats.Peer peer) {
        boolean tls = peer.clientAddress().isEmpty();
        return Optional.of(tls ? peer.secureClientAddress() : peer.clientAddress())
                .filter(text -> !text.isEmpty())
                .map(text -> new Port(MemberLines.onHost(peer.host(), text), tls));
    }

    Optional<Port> likelyPort(ServerStats.Peer peer) {
        return port(peer).or(() -> usualPort(peer));
    }

    /// Many configurations name no client ports, and have the same one on all machines.
    private Optional<Port> usualPort(ServerStats.Peer peer) {
        ServerStats.Configured own = stats.configured();
        boolean tls = own.clientPort() < 0;
        int port = tls ? own.secureClientPort() : own.clientPort();
        boolean sharesHost = stats.peers().stream()
                .anyMatch(other -> other.id() != peer.id() && Hosts.areSame(peer.host(), other.host()));
        return port < 0 || sharesHost
                ? Optional.empty()
                : Optional.of(new Port(new ServerAddress(peer.host(), port), tls));
    }

    /// With `leaderServes=no`, ZooKeeper does not say that it leads. But this server serves as its learner.
    static RunningServer identified(RunningServer server, ServerStats.Peer peer, Status status) {
        boolean leads = status.serving() && new ServerId(peer.id()).equals(status.leader());
        return leads && server.isLooking() && !ReportedConditions.wereReported(server)
                ? server.asDedicatedLeader(Map.of("srvr", "Mode: leader\n"))
                : server;
    }
}
