package io.quorate.console;

import io.quorate.admin.ServerStats;
import io.quorate.client.ServerAddress;
import io.quorate.conditions.ConditionQuery;
import io.quorate.console.PeerReplies.Port;
import io.quorate.probe.Hosts;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds out whether another server can be sent the words that only the console uses. A server that does not know a
/// word logs a warning for it. Thread-safe.
final class PeerWords {
    private static final int TIMEOUT_MILLIS = 4_000;
    private static final Pattern EARLIER_RELEASES = Pattern.compile("quorate-0\\.[1-4]\\.");

    private final ServerStats stats;
    private final PeerProbe secure;
    private final ConditionQuery conditions = new ConditionQuery();

    PeerWords(ServerStats stats, PeerProbe secure) {
        this.stats = stats;
        this.secure = secure;
    }

    /// A server that has just been sent `srvr`.
    record Contacted(RunningServer server, Probe probe) {
        /// Null if the server knows the console's words.
        @Nullable
        PeerProblem problem() {
            if (!server.isServing()) {
                return server.refuses()
                        ? PeerProblem.TLS_FAILS
                        : server.isLooking() ? PeerProblem.NOT_SERVING : PeerProblem.NO_REPLY;
            }
            if (!server.isQuorate()) {
                return PeerProblem.ZOOKEEPER;
            }
            return EARLIER_RELEASES.matcher(server.version().orElse("")).find() ? PeerProblem.EARLIER_RELEASE : null;
        }

        /// Blocks until the server has replied or timed out; empty if there is no reply.
        String ask(String word) {
            try {
                return probe.ask(server.address(), word, TIMEOUT_MILLIS);
            } catch (IOException ignored) {
                return "";
            }
        }
    }

    List<ServerStats.Peer> others() {
        long self = stats.configured().serverId();
        return stats.reachablePeers().stream().filter(peer -> peer.id() != self).toList();
    }

    /// Blocks until the server has replied or timed out; empty if its client port is unknown.
    Optional<Contacted> contact(ServerStats.Peer peer) {
        return Optional.ofNullable(EnsemblePage.address(peer))
                .or(() -> usualPort(peer))
                .map(port -> contactAt(port, peer));
    }

    private Contacted contactAt(Port port, ServerStats.Peer peer) {
        Probe probe = port.tls() ? secure.current() : Probe.PLAIN;
        RunningServer server = RunningServer.askBriefly(port.address(), probe, TIMEOUT_MILLIS);
        // A leader with leaderServes=no replies like a server without a leader.
        if (server.isLooking()) {
            server = EnsemblePage.identified(conditions.ask(server, probe), peer, stats.status());
        }
        return new Contacted(server, probe);
    }

    /// Many configurations name no client ports, and have the same one on all machines.
    private Optional<Port> usualPort(ServerStats.Peer peer) {
        ServerStats.Configured own = stats.configured();
        boolean tls = own.clientPort() < 0;
        int port = tls ? own.secureClientPort() : own.clientPort();
        if (port < 0) {
            return Optional.empty();
        }
        ServerAddress address = new ServerAddress(peer.host(), port);
        boolean sharesHost = stats.peers().stream()
                .anyMatch(other ->
                        other.id() != peer.id() && Hosts.areSame(address, new ServerAddress(other.host(), port)));
        return sharesHost ? Optional.empty() : Optional.of(new Port(address, tls));
    }
}
