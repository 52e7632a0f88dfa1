package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.admin.ServerStats;
import io.quorate.admin.conditions.Condition;
import io.quorate.admin.conditions.ConditionJson;
import io.quorate.admin.conditions.ImpasseAdvice;
import io.quorate.console.PeerServers.Port;
import io.quorate.model.ServerId;
import io.quorate.replica.Impasse;
import io.quorate.replica.Status;
import io.quorate.runtime.monitoring.LiveServerStats;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The servers of the ensemble: roles, zxids, connections and conditions, and how long ago each of them replied.
final class EnsemblePage {
    private final LiveServerStats stats;
    private final PeerReplies replies;

    EnsemblePage(LiveServerStats stats, PeerProbe secure) {
        this.stats = stats;
        this.replies = new PeerReplies(secure);
    }

    /// This server's own status, and the last replies of the others if the configuration contains their client
    /// addresses.
    ///
    /// @param withLogins whether the conditions may name logins
    Fields fields(boolean withLogins) throws InterruptedException {
        Status status = stats.status();
        long self = stats.configured().serverId();
        List<ServerStats.Peer> peers = stats.reachablePeers();
        Map<Port, PeerReplies.Reply> heard = replies.ask(peers.stream()
                .filter(peer -> peer.id() != self)
                .flatMap(peer -> PeerServers.port(peer).stream())
                .toList());
        List<Fields> servers = peers.stream()
                .map(peer -> peer.id() == self
                        ? self(peer, status)
                        : other(
                                peer,
                                unlessMisguessed(
                                        peer,
                                        PeerServers.port(peer).map(heard::get).orElse(null),
                                        status),
                                status))
                .toList();
        return new Fields()
                .with("self", self)
                .with("version", stats.version())
                .with("changes", stats.config().admin().changes())
                .with("standalone", status.standalone())
                .with("state", status.state().toString())
                .with("phase", status.phase())
                .with("serving", status.serving())
                .with("dedicated_leader", status.isDedicatedLeader())
                .with("read_only", status.readOnly())
                .with("holding", status.holding())
                .with("leader", status.leader() == null ? null : status.leader().value())
                .with("epoch", status.epoch())
                .with("zxid", status.zxid().toString())
                .with("uptime_millis", stats.uptimeMillis())
                // With groups and weights, a quorum is not a fixed number of servers.
                .with(
                        "majority",
                        status.config().groups() == null ? status.config().majority() : null)
                .with("in_sync", status.inSync().stream().map(ServerId::value).toList())
                .with(
                        "conditions",
                        translatable(stats.conditions().stream()
                                .map(condition -> withLogins ? condition : condition.withoutLogins())
                                .toList()))
                .with("rejoin", rejoin(stats.recentEvents().impasse()))
                .with("servers", servers);
    }

    /// The servers that wait for `quorate rejoin`, and what each side holds; null if none waits.
    private static @Nullable Fields rejoin(@Nullable Impasse impasse) {
        return impasse == null || !impasse.awaitsRejoin()
                ? null
                : new Fields()
                        .with(
                                "servers",
                                impasse.servers().stream().map(ServerId::value).toList())
                        .with("holdings", ConditionJson.template(ImpasseAdvice.holdings(impasse)));
    }

    /// A server that is in sync is not down. Its client port was only presumed, and is another one.
    private PeerReplies.@Nullable Reply unlessMisguessed(
            ServerStats.Peer peer, PeerReplies.@Nullable Reply reply, Status status) {
        boolean isMisguessed = reply != null
                && reply.server() == null
                && !stats.peers().contains(peer)
                && status.inSync().contains(new ServerId(peer.id()));
        return isMisguessed ? null : reply;
    }

    private static List<?> translatable(List<Condition> conditions) {
        return conditions.stream().map(ConditionJson::translatable).toList();
    }

    private static Fields named(ServerStats.Peer peer) {
        return new Fields()
                .with("id", peer.id())
                .with("host", peer.host())
                .with("votes", peer.votes())
                .with("client_address", peer.clientAddress())
                .with("secure_client_address", peer.secureClientAddress());
    }

    private static Fields self(ServerStats.Peer peer, Status status) {
        return named(peer)
                .with("role", status.state().toString().toLowerCase(Locale.ROOT))
                .with("serving", status.serving())
                .with("dedicated_leader", status.isDedicatedLeader())
                .with("read_only", status.readOnly())
                .with("holding", status.holding())
                .with("zxid", status.zxid().toString())
                .with("connections", status.counts().connections());
    }

    /// @param reply null if the server's client address is unknown
    private static Fields other(ServerStats.Peer peer, PeerReplies.@Nullable Reply reply, Status status) {
        Fields fields = named(peer);
        if (reply == null) {
            return fields.with("role", roleOfUnasked(peer, status));
        }
        boolean down = reply.isDown(status.inSync().contains(new ServerId(peer.id())));
        fields.with("silent_millis", down ? reply.unansweredMillis() : 0)
                .with("silence", down ? "no answer" : "")
                .with("awaited_millis", down ? 0 : reply.unansweredMillis());
        reply.conditions().ifPresent(conditions -> fields.with("conditions", translatable(conditions)));
        var server = reply.server();
        if (server == null) {
            return down
                    ? fields.with("serving", false).with("connections", 0)
                    : fields.with("role", roleOfUnasked(peer, status));
        }
        if (server.refuses()) {
            return fields.with("role", roleOfUnasked(peer, status)).with("refusal", server.silence());
        }
        if (reply.contact() == PeerReplies.Contact.REPLIED) {
            server = PeerServers.identified(server, peer, status);
        }
        return fields.with("role", server.mode().map(EnsemblePage::role).orElse("looking"))
                .with("serving", server.isServing() && !server.is("read-only") && !server.isDedicatedLeader())
                .with("dedicated_leader", server.isDedicatedLeader())
                .with("read_only", server.is("read-only"))
                .with("version", server.version().orElse(null))
                .with("zxid", server.zxid().map(Object::toString).orElse(null))
                .with("differs_at", differsAt(status, server.digests()))
                .with(
                        "connections",
                        server.clients().isPresent() ? server.clients().getAsLong() : null);
    }

    /// This server knows its leader without asking.
    private static @Nullable String roleOfUnasked(ServerStats.Peer peer, Status status) {
        return status.leader() != null && status.leader().value() == peer.id() ? "leading" : null;
    }

    /// The first txn after which the other server had other data than this one; null if none is known.
    private static @Nullable String differsAt(Status status, Map<String, String> others) {
        return status.digests().stream()
                .filter(own -> {
                    String other = others.get(Long.toHexString(own.zxid().value()));
                    return other != null
                            && !other.equals(Long.toString(own.digest().treeDigest()));
                })
                .map(own -> own.zxid().toString())
                .findFirst()
                .orElse(null);
    }

    private static String role(String mode) {
        return switch (mode) {
            case "leader" -> "leading";
            case "follower" -> "following";
            case "observer" -> "observing";
            // A read-only server is still looking for a leader.
            case "read-only" -> "looking";
            default -> mode;
        };
    }
}
