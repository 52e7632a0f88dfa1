package io.quorate.runtime.peers;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Event;
import io.quorate.replica.synchronization.Learner;
import io.quorate.transport.Inbox;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.election.ElectionSettings;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Asks members for their state, on their election ports. Several threads may ask at once.
///
/// Those ports are in every configuration, are open between the servers, and reply without a leader, also on
/// ZooKeeper. The question comes from an id that is no member, so it counts as no vote.
public final class MemberQuery {
    /// An empty configuration ends ZooKeeper's election thread if `standaloneEnabled=false`.
    private static final int FORMAT_WITHOUT_CONFIG = 1;

    private final Map<ServerId, List<InetSocketAddress>> addresses = new TreeMap<>();
    private final Map<ServerId, CompletableFuture<ElectionNotification>> replies = new TreeMap<>();
    private final int timeoutMillis;

    /// Above all members: of two servers, the one with the higher id keeps the connection that it has dialed.
    private final ServerId asker;

    public MemberQuery(Configurations configurations, Predicate<ServerId> isAsked, int timeoutMillis) {
        List<Member> members = Stream.of(configurations.lastSeen(), configurations.current())
                .flatMap(config -> config.members().values().stream())
                .toList();
        long highest = Learner.FIRST_BACKUP_ID;
        for (Member member : members) {
            highest = Math.max(highest, member.server().value());
            if (isAsked.test(member.server())) {
                addresses.put(member.server(), electionAddresses(member));
                replies.put(member.server(), new CompletableFuture<>());
            }
        }
        asker = new ServerId(highest + 1);
        this.timeoutMillis = timeoutMillis;
    }

    private static List<InetSocketAddress> electionAddresses(Member member) {
        return member.addresses().stream()
                .map(address -> InetSocketAddress.createUnresolved(address.host(), address.electionPort()))
                .toList();
    }

    /// The members to ask, in ascending order. The caller must not change the set.
    public Set<ServerId> servers() {
        return addresses.keySet();
    }

    /// The port never listens. The caller closes it.
    public ElectionPort open(PeerSecurity security) {
        Inbox inbox = event -> {
            if (event instanceof Event.NotificationReceived(ServerId from, var reply)) {
                replyOf(from).complete(reply);
            }
        };
        var settings = new ElectionSettings(asker, 1, timeoutMillis, timeoutMillis, false);
        ElectionPort port = new ElectionPort(settings, security, inbox);
        port.setMembers(addresses);
        return port;
    }

    /// Sends the question once. Does not block.
    public void send(ElectionPort port, ServerId server) {
        port.notify(
                server,
                new ElectionNotification(
                        ServerState.LOOKING, new Vote(asker, Zxid.UNKNOWN, 0, 0), FORMAT_WITHOUT_CONFIG, ""));
    }

    /// Blocks until the server has replied, for at most twice the timeout.
    public Optional<ElectionNotification> ask(ElectionPort port, ServerId server)
            throws InterruptedException, ExecutionException {
        // A looking server limits its replies to non-members, so the question is repeated.
        for (int tries = 0; tries < 4; tries++) {
            send(port, server);
            try {
                return Optional.of(replyOf(server).get(timeoutMillis / 2, TimeUnit.MILLISECONDS));
            } catch (TimeoutException _) {
                // Ask again.
            }
        }
        return Optional.empty();
    }

    public CompletableFuture<ElectionNotification> replyOf(ServerId server) {
        return replies.getOrDefault(server, new CompletableFuture<>());
    }

    /// Tells a server that is gone from one that is frozen, or that rejects this machine's certificate or login.
    public boolean isReachable(ServerId server) {
        return addresses.getOrDefault(server, List.of()).stream().anyMatch(this::acceptsConnections);
    }

    private boolean acceptsConnections(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), timeoutMillis);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
