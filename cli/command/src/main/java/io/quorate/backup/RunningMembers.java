package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.probe.Concurrently;
import io.quorate.probe.Probe;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Event;
import io.quorate.replica.synchronization.Learner;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.peers.PeerSecurityFactory;
import io.quorate.sasl.LoginFailure;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.election.ElectionSettings;
import io.quorate.transport.tls.UnusableKeysException;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The members that reply on their election ports, with or without a leader. Only the members in the configuration of
/// the restored server are asked, never those that the backup names.
///
/// @param servingQuorum the replies of the voters that lead or follow, if they are a quorum; otherwise empty
record RunningMembers(Map<ServerId, ElectionNotification> replies, Map<ServerId, ElectionNotification> servingQuorum) {
    static final RunningMembers NONE = new RunningMembers(Map.of(), Map.of());

    /// Short, as the members are expected to be down.
    private static final int TIMEOUT_MILLIS = 2_000;

    /// A looking server limits its replies to non-members, so the question is repeated.
    private static final int TRIES = 4;

    /// An empty configuration ends ZooKeeper's election thread if `standaloneEnabled=false`.
    private static final int FORMAT_WITHOUT_CONFIG = 1;

    /// @param stopped the servers that are being restored, as far as their ids are known
    /// @throws CommandException if a member runs, but the keys or the login to ask it are unusable
    static RunningMembers of(ServerConfig config, Set<ServerId> stopped) throws InterruptedException {
        EnsembleConfig ensemble = config.membership().ensemble();
        List<Member> others = ensemble.members().values().stream()
                .filter(member -> !stopped.contains(member.server()))
                .toList();
        List<List<InetSocketAddress>> open = Concurrently.ask(others, RunningMembers::openElectionPorts);
        Map<ServerId, List<InetSocketAddress>> addresses = new TreeMap<>();
        for (int i = 0; i < others.size(); i++) {
            addresses.put(others.get(i).server(), open.get(i));
        }
        addresses.values().removeIf(List::isEmpty);
        if (addresses.isEmpty()) {
            return NONE;
        }
        // A non-member casts no vote. Of two servers, the one with the higher id keeps the connection that it dials.
        long highest = Collections.max(ensemble.members().keySet()).value();
        var asker = new ServerId(Math.max(highest, Learner.FIRST_BACKUP_ID) + 1);
        Map<ServerId, ElectionNotification> replies = ask(asker, addresses, security(config, addresses.keySet()));
        Map<ServerId, ElectionNotification> serving = new TreeMap<>(replies);
        serving.entrySet()
                .removeIf(reply ->
                        !ensemble.isVoter(reply.getKey()) || reply.getValue().state() == ServerState.LOOKING);
        return new RunningMembers(replies, ensemble.isQuorum(serving.keySet()) ? serving : Map.of());
    }

    private static List<InetSocketAddress> openElectionPorts(Member member) {
        return member.addresses().stream()
                .filter(address -> Probe.whyClosed(address.host(), address.electionPort(), TIMEOUT_MILLIS)
                        .isEmpty())
                .map(address -> InetSocketAddress.createUnresolved(address.host(), address.electionPort()))
                .toList();
    }

    private static PeerSecurity security(ServerConfig config, Set<ServerId> running) {
        try {
            return PeerSecurityFactory.of(config.peerTls(), config.peerSasl(), Set::of, _ -> {});
        } catch (UnusableKeysException | LoginFailure e) {
            throw new CommandException("Nothing was changed: the servers " + running + " run, and cannot be asked: "
                    + e.getMessage() + "\nCorrect that, or stop all servers. Then restore again.");
        }
    }

    private static Map<ServerId, ElectionNotification> ask(
            ServerId asker, Map<ServerId, List<InetSocketAddress>> addresses, PeerSecurity security)
            throws InterruptedException {
        Map<ServerId, ElectionNotification> replies = new ConcurrentHashMap<>();
        var missing = new CountDownLatch(addresses.size());
        var question = new ElectionNotification(
                ServerState.LOOKING, new Vote(asker, Zxid.UNKNOWN, 0, 0), FORMAT_WITHOUT_CONFIG, "");
        var settings = new ElectionSettings(asker, 1, TIMEOUT_MILLIS, TIMEOUT_MILLIS, false);
        try (var port = new ElectionPort(settings, security, event -> {
            if (event instanceof Event.NotificationReceived(ServerId from, var reply)
                    && replies.putIfAbsent(from, reply) == null) {
                missing.countDown();
            }
        })) {
            port.setMembers(addresses);
            boolean isComplete = false;
            for (int i = 0; i < TRIES && !isComplete; i++) {
                addresses.keySet().stream()
                        .filter(server -> !replies.containsKey(server))
                        .forEach(server -> port.notify(server, question));
                isComplete = missing.await(TIMEOUT_MILLIS / 2, TimeUnit.MILLISECONDS);
            }
        }
        return new TreeMap<>(replies);
    }
}
