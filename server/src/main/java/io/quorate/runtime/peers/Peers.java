package io.quorate.runtime.peers;

import io.quorate.admin.RecentEvents;
import io.quorate.model.HostPort;
import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.operation.MemoryLimit;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.Status;
import io.quorate.replica.synchronization.Learner;
import io.quorate.runtime.configuration.ConfiguredGuards;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.LogScanner;
import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.sasl.Login;
import io.quorate.sasl.LoginFailure;
import io.quorate.sasl.LoginListener;
import io.quorate.transport.DirectMemory;
import io.quorate.transport.Inbox;
import io.quorate.transport.PeerFailures;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.SocketLoops;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.election.ElectionSettings;
import io.quorate.transport.quorum.QuorumPort;
import io.quorate.transport.quorum.QuorumSettings;
import io.quorate.transport.tls.Encryption;
import io.quorate.transport.tls.UnusableKeysException;
import io.quorate.tree.BoundedTreeBuilder;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.PeerAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the replica's effects that address other servers, through the election port and the quorum port.
public final class Peers {
    private static final Logger LOG = LoggerFactory.getLogger(Peers.class);
    private static final int MAX_LEARNERS = 1000;

    /// Unsent output may use a quarter of the direct memory. Clients get the
    /// same share.
    private static final int OUTBOUND_SHARE = 4;

    private final ServerConfig.Membership membership;
    private final ElectionPort election;
    private final QuorumPort quorum;
    private final PeerSecurity security;
    private final LogScanner scanner;
    private final Supplier<Status> statuses;
    private final PeerFailures quorumFailures = PeerFailures.ofQuorumPort();
    private final Map<ServerId, PeerReport> reports = new ConcurrentHashMap<>();
    private final Set<ServerId> withoutHealing = ConcurrentHashMap.newKeySet();
    private volatile Configurations configurations;

    /// This server's addresses.
    private List<PeerAddress> own;

    private volatile boolean stopped;

    /// The host names of all servers of the ensemble. Other threads read it too.
    private volatile Set<String> hosts = Set.of();

    /// @param recentEvents records lost and restored connections to other servers
    /// @param appliedTree this server's tree, for any thread
    public Peers(
            Supplier<ServerConfig> inEffect,
            SocketLoops loops,
            Inbox inbox,
            LogScanner scanner,
            RecentEvents recentEvents,
            Supplier<Tree> appliedTree,
            Supplier<Status> statuses,
            LoginListener logins) {
        ServerConfig config = inEffect.get();
        this.scanner = scanner;
        this.statuses = statuses;
        this.membership = config.membership();
        configurations = membership.configurations();
        ServerConfig.PeerTiming timing = config.peers();
        security = security(config, logins);
        own = ownAddresses(membership.own());
        election = new ElectionPort(
                new ElectionSettings(
                        membership.self(),
                        membership.bindTries(),
                        membership.connectTimeoutMillis(),
                        timing.helloTimeoutMillis(),
                        timing.keepAlive()),
                security,
                event -> {
                    if (event instanceof Event.PeerLost(ServerId peer)) {
                        reports.remove(peer);
                        recentEvents.onPeerLost(peer);
                    } else if (event instanceof Event.NotificationReceived(ServerId peer, var notification)
                            && !peer.equals(membership.self())) {
                        onReport(peer, notification.report());
                        // The end of a command's connection is no loss.
                        if (peer.value() < Learner.FIRST_BACKUP_ID || configurations.member(peer) != null) {
                            recentEvents.onPeerMessage(peer);
                        }
                    }
                    inbox.post(event);
                });
        election.expectOnly(this::isExpected);
        election.tryConnectionsTo(() -> statuses.get().inSync());
        quorum = new QuorumPort(
                loops,
                new QuorumSettings(
                        config.storage().maxRecordBytes(),
                        DirectMemory.limitBytes() / OUTBOUND_SHARE,
                        MAX_LEARNERS,
                        timing.betweenDialsMillis()),
                security,
                inbox,
                zxid -> receiver(zxid, inEffect.get(), appliedTree.get()));
        recentEvents.showElectionRisk(election::risk);
        recentEvents.showFailuresOf(election.failures(), quorumFailures, quorum.refusals());
    }

    /// A server that starts or looks for a leader dials this one. So only a server that can serve alone must
    /// search for absent members: they may have formed a quorum without it.
    private boolean isExpected(ServerId peer) {
        Status status = statuses.get();
        return !status.isActive()
                || peer.equals(status.leader())
                || status.inSync().contains(peer)
                || isAloneAmongVoters();
    }

    private boolean isAloneAmongVoters() {
        return configurations.current().isQuorum(List.of(membership.self()));
    }

    /// A voter tries to load any tree, as the quorum may need it.
    private BoundedTreeReceiver receiver(Zxid zxid, ServerConfig config, Tree own) {
        GuardSettings guards = ConfiguredGuards.of(config);
        boolean isObserver = configurations.current().isObserver(membership.self());
        long maxBytes = isObserver ? guards.heapLimit().capacityBytes() : Long.MAX_VALUE;
        long roomBytes = new MemoryLimit(guards.defaultMemoryLimitBytes()).capacityBytes() - own.memoryBytes();
        return new BoundedTreeReceiver(
                zxid, new BoundedTreeBuilder(config.znodes().ttlForms(), maxBytes), roomBytes);
    }

    public void setRejoinsSlowly(boolean isSlow) {
        election.setRejoinsSlowly(isSlow);
    }

    public Encryption encryption() {
        return security.encryption();
    }

    /// The SASL logins for connections between servers.
    public List<Login> logins() {
        return Stream.concat(
                        Stream.ofNullable(security.sasl().serverLogin()),
                        Stream.ofNullable(security.sasl().clientLogin()))
                .toList();
    }

    private PeerSecurity security(ServerConfig config, LoginListener logins) {
        try {
            return PeerSecurityFactory.of(config.peerTls(), config.peerSasl(), () -> hosts, logins);
        } catch (UnusableKeysException | LoginFailure e) {
            throw new ComponentStartException(FailureKind.INVALID_CONFIGURATION, e);
        }
    }

    /// Begins to bind the election port, and does not block.
    public void start() {
        listen();
        onReconfigured(configurations);
    }

    /// @throws io.quorate.transport.PortUnavailableException if the election port is in use
    public void awaitBound() {
        election.awaitBound();
    }

    /// The last report of each server that is connected to the election port. Thread-safe.
    public Map<ServerId, PeerReport> reports() {
        return Map.copyOf(reports);
    }

    /// The servers whose last notification had no report, as ZooKeeper's has none. They need not be
    /// connected. Thread-safe.
    public Set<ServerId> withoutHealing() {
        return Set.copyOf(withoutHealing);
    }

    private void onReport(ServerId peer, PeerReport report) {
        reports.put(peer, report);
        if (report.equals(PeerReport.NONE) && withoutHealing.size() < MAX_LEARNERS) {
            withoutHealing.add(peer);
        } else {
            withoutHealing.remove(peer);
        }
    }

    private void listen() {
        List<InetSocketAddress> forElections = listening(PeerAddress::electionPort);
        List<InetSocketAddress> forLearners = listening(PeerAddress::quorumPort);
        LOG.info(
                "Election address {}, quorum address {} (used during elections and while leading)",
                forElections,
                forLearners);
        election.listenAt(forElections, advertised());
        quorum.listenAt(forLearners, listeningForObservers());
    }

    /// Rebinds the election and quorum ports if the current configuration has changed this server's addresses.
    private void rebind(@Nullable Member self) {
        List<PeerAddress> next = self == null ? own : ownAddresses(self);
        if (!next.equals(own)) {
            own = next;
            listen();
        }
    }

    /// Updates the addresses of the other servers. Members of a proposed configuration must be reachable too.
    public void onReconfigured(Configurations next) {
        configurations = next;
        hosts = Stream.of(next.lastSeen(), next.current())
                .flatMap(config -> config.members().values().stream())
                .flatMap(member -> member.addresses().stream())
                .map(PeerAddress::host)
                .collect(Collectors.toUnmodifiableSet());
        security.sasl().prefetchPrincipals(hosts);
        rebind(next.listeningEntryOf(membership.self()));
        election.setMembers(electionAddresses(next));
    }

    /// Returns each server's current and proposed election addresses. Skips a proposed address that another
    /// server still uses, because that server would be mistaken for the new owner.
    static Map<ServerId, List<InetSocketAddress>> electionAddresses(Configurations configurations) {
        Map<ServerId, List<InetSocketAddress>> addresses = new HashMap<>();
        Set<InetSocketAddress> taken = new HashSet<>();
        for (EnsembleConfig config : List.of(configurations.current(), configurations.lastSeen())) {
            for (Member member : config.members().values()) {
                List<InetSocketAddress> all = addresses.computeIfAbsent(member.server(), ignored -> new ArrayList<>());
                member.addresses().stream()
                        .map(address -> unresolved(address.host(), address.electionPort()))
                        .filter(taken::add)
                        .forEach(all::add);
            }
        }
        return addresses;
    }

    /// Closes all peer connections. If this server was the leader, the others start an election at once. A
    /// second call does nothing.
    public void stop() {
        if (stopped) {
            return;
        }
        stopped = true;
        election.close();
        quorum.close();
        scanner.stop();
        security.sasl().close();
    }

    public boolean isStopped() {
        return stopped;
    }

    public QuorumPort quorum() {
        return quorum;
    }

    public void notify(ServerId to, ElectionNotification notification) {
        if (notification.state() == ServerState.LOOKING && !stopped) {
            // Before the vote, which may make the others dial this server.
            quorum.expectLearners(configurations.isVoter(membership.self()) && !mayShareQuorumPort());
        }
        election.notify(to, notification);
    }

    /// Members on one host may share the quorum port, as only the leader needs it. Their election ports differ.
    private boolean mayShareQuorumPort() {
        return configurations.current().members().values().stream()
                .flatMap(member -> member.addresses().stream())
                .anyMatch(other -> own.stream()
                        .anyMatch(mine -> mine.quorumPort() == other.quorumPort()
                                && mine.electionPort() != other.electionPort()));
    }

    public void connect(Effect.ConnectToLeader command) {
        quorum.dial(
                command.link(),
                addresses(command.leader(), PeerAddress::quorumPort),
                command.timeoutMillis(),
                failure -> quorumFailures.add(command.leader(), failure));
        quorum.expectLearners(false);
    }

    /// Assumes that all followers use the same `observerMasterPort` as this server.
    public void connect(Effect.ConnectToObserverMaster command) {
        quorum.dial(
                command.link(),
                addresses(command.master(), ignored -> membership.observerMasterPort()),
                command.timeoutMillis(),
                failure -> quorumFailures.add(command.master(), failure));
        quorum.expectLearners(false);
    }

    /// Checks whether the log files hold the txns that a learner has missed.
    public void searchLog(Effect.SearchLog command) {
        scanner.scan(command, () -> quorum.has(command.link()));
    }

    public void send(Effect.SendLog command) {
        quorum.send(command.link(), scanner.read(command));
    }

    private List<InetSocketAddress> addresses(ServerId server, ToIntFunction<PeerAddress> port) {
        Member member = configurations.member(server);
        if (member == null) {
            throw Invariant.violation("cannot follow server %s: it is not in the ensemble", server);
        }
        return member.addresses().stream()
                .map(address -> unresolved(address.host(), port.applyAsInt(address)))
                .distinct()
                .toList();
    }

    /// Returns the addresses on which this server accepts peers: only one without `multiAddress.enabled`.
    private List<PeerAddress> ownAddresses(Member self) {
        return membership.severalAddresses() ? self.addresses() : List.of(self.address());
    }

    private List<InetSocketAddress> listeningForObservers() {
        int port = membership.observerMasterPort();
        return port == 0 ? List.of() : listening(ignored -> port);
    }

    private List<InetSocketAddress> listening(ToIntFunction<PeerAddress> port) {
        return own.stream()
                .map(address -> membership.listenOnAllAddresses()
                        ? new InetSocketAddress(port.applyAsInt(address))
                        : unresolved(address.host(), port.applyAsInt(address)))
                .distinct()
                .toList();
    }

    /// Host names are resolved at each attempt, because a restarted container may have a new address.
    private static InetSocketAddress unresolved(String host, int port) {
        return InetSocketAddress.createUnresolved(host, port);
    }

    /// The election addresses that this server sends when it connects to a peer.
    private List<String> advertised() {
        return own.stream()
                .map(address -> new HostPort(address.host(), address.electionPort()).toString())
                .toList();
    }
}
