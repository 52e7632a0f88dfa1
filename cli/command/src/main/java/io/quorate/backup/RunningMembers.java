package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.model.ServerId;
import io.quorate.probe.Concurrently;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.peers.MemberQuery;
import io.quorate.runtime.peers.PeerSecurityFactory;
import io.quorate.sasl.LoginFailure;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.tls.UnusableKeysException;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The members that reply on their election ports, with or without a leader. Only the members in the configuration of
/// the restored server are asked, never those that the backup names.
///
/// @param servingQuorum the replies of the voters that lead or follow, if they are a quorum; otherwise empty
record RunningMembers(Map<ServerId, ElectionNotification> replies, Map<ServerId, ElectionNotification> servingQuorum) {
    static final RunningMembers NONE = new RunningMembers(Map.of(), Map.of());

    /// Short, as the members are expected to be down.
    private static final int TIMEOUT_MILLIS = 2_000;

    /// @param stopped the servers that are being restored, as far as their ids are known
    /// @throws CommandException if a member runs, but the keys or the login to ask it are unusable
    static RunningMembers of(ServerConfig config, Set<ServerId> stopped) throws InterruptedException {
        EnsembleConfig ensemble = config.membership().ensemble();
        var query = new MemberQuery(Configurations.of(ensemble), server -> !stopped.contains(server), TIMEOUT_MILLIS);
        List<ServerId> running =
                Concurrently.ask(query.servers(), server -> Optional.of(server).filter(query::isReachable)).stream()
                        .flatMap(Optional::stream)
                        .toList();
        if (running.isEmpty()) {
            return NONE;
        }
        Map<ServerId, ElectionNotification> replies = new TreeMap<>();
        try (ElectionPort port = query.open(security(config, running))) {
            Concurrently.ask(running, server -> query.ask(port, server).map(reply -> Map.entry(server, reply))).stream()
                    .flatMap(Optional::stream)
                    .forEach(reply -> replies.put(reply.getKey(), reply.getValue()));
        }
        Map<ServerId, ElectionNotification> serving = new TreeMap<>(replies);
        serving.entrySet()
                .removeIf(reply ->
                        !ensemble.isVoter(reply.getKey()) || reply.getValue().state() == ServerState.LOOKING);
        return new RunningMembers(replies, ensemble.isQuorum(serving.keySet()) ? serving : Map.of());
    }

    private static PeerSecurity security(ServerConfig config, List<ServerId> running) {
        try {
            return PeerSecurityFactory.of(config.peerTls(), config.peerSasl(), Set::of, _ -> {});
        } catch (UnusableKeysException | LoginFailure e) {
            throw new CommandException("Nothing was changed: the servers " + running + " run, and cannot be asked: "
                    + e.getMessage() + "\nCorrect that, or stop all servers. Then restore again.");
        }
    }
}
