package io.quorate.admin.jmx;

import io.quorate.admin.Numbers;
import io.quorate.admin.ServerStats;
import io.quorate.admin.ServerStats.Peer;
import io.quorate.model.HostPort;
import io.quorate.protocol.peer.ServerState;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Builds the beans of an ensemble and of its members. They read the current configuration at each access.
record MemberBeans(ServerStats stats) {
    /// The only election algorithm of ZooKeeper, and the only value of `electionAlg`.
    private static final int ELECTION_TYPE = 3;

    Bean ensemble() {
        return new Bean("The ensemble")
                .ofString(
                        "Name", () -> "ReplicatedServer_id" + stats.configured().serverId())
                .ofInt("QuorumSize", () -> stats.status().voters())
                .attribute("InitLimit", int.class, () -> stats.setting("initLimit"))
                .attribute("SyncLimit", int.class, () -> stats.setting("syncLimit"))
                .attribute("SslQuorum", boolean.class, () -> stats.setting("sslQuorum"))
                .attribute("PortUnification", boolean.class, () -> stats.setting("portUnification"))
                .attribute("DigestEnabled", boolean.class, () -> stats.setting("digest.enabled"))
                .attribute("ObserverElectionDelayMS", long.class, () -> stats.setting("observer.election.DelayMs"));
    }

    Bean other(long id) {
        return new Bean("A server of the ensemble")
                .ofString("Name", () -> "replica." + id)
                .ofString("QuorumAddress", () -> text(id, peer -> String.join("|", peer.quorumAddresses())))
                .ofString("ElectionAddress", () -> text(id, peer -> String.join("|", peer.electionAddresses())))
                .ofString("ClientAddress", () -> text(id, Peer::clientAddress))
                .ofString("LearnerType", () -> text(id, peer -> peer.votes() ? "PARTICIPANT" : "OBSERVER"))
                .ofBoolean("Leader", () -> isLeader(id));
    }

    Bean self() {
        long id = stats.configured().serverId();
        return other(id)
                .ofString("ClientAddress", () -> clientAddress(id))
                .ofString("StartTime", () -> Numbers.time(System.currentTimeMillis() - stats.uptimeMillis()))
                .ofString("State", this::state)
                .ofBoolean("PartOfEnsemble", () -> peer(id).isPresent())
                .ofLong("ConfigVersion", () -> stats.status().config().version())
                .ofString("QuorumSystemInfo", () -> stats.status().configText())
                .ofInt("ElectionType", () -> ELECTION_TYPE)
                .ofInt("Tick", () ->
                        (int) (stats.leaderUptimeMillis() / stats.configured().tickMillis()))
                .ofInt("TickTime", () -> stats.configured().tickMillis())
                .attribute("InitLimit", int.class, () -> stats.setting("initLimit"))
                .attribute("SyncLimit", int.class, () -> stats.setting("syncLimit"))
                .attribute("MaxCnxns", int.class, () -> stats.setting("maxCnxns"))
                .ofInt("MaxClientCnxnsPerHost", () -> stats.configured().maxPerAddress())
                .ofInt("MinSessionTimeout", () -> stats.configured().minSessionTimeoutMillis())
                .ofInt("MaxSessionTimeout", () -> stats.configured().maxSessionTimeoutMillis());
    }

    private Optional<Peer> peer(long id) {
        return stats.peers().stream().filter(peer -> peer.id() == id).findAny();
    }

    /// Empty if the server is no member any more.
    private String text(long id, Function<Peer, String> part) {
        return peer(id).map(part).orElse("");
    }

    private boolean isLeader(long id) {
        var leader = stats.status().leader();
        return leader != null && leader.value() == id;
    }

    private String state() {
        ServerState state = stats.status().state();
        return state == ServerState.LOOKING ? "leaderelection" : state.name().toLowerCase(Locale.ROOT);
    }

    private String clientAddress(long id) {
        int port = stats.configured().clientPort();
        String ofLine = text(id, Peer::clientAddress);
        return port < 0 || !ofLine.isEmpty()
                ? ofLine
                : new HostPort(stats.setting("clientPortAddress").toString(), port).toString();
    }
}
