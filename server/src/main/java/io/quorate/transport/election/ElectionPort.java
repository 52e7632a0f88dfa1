package io.quorate.transport.election;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.Future;
import io.quorate.model.HostPort;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.replica.Event;
import io.quorate.transport.EventLoops;
import io.quorate.transport.HostNames;
import io.quorate.transport.Inbox;
import io.quorate.transport.LimitedLog;
import io.quorate.transport.PeerDialer;
import io.quorate.transport.PeerFailure;
import io.quorate.transport.PeerFailures;
import io.quorate.transport.PeerListener;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.PortUnavailableException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The port on which servers exchange election notifications.
///
/// One event loop owns all of its state. The methods are thread-safe and, except for `awaitBound` and `close`, do
/// not block. The port manages its connections itself, and resends the last notification when a peer
/// reconnects.
public final class ElectionPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionPort.class);
    private static final long BIND_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /// The interval of pings and lookups.
    private static final int TICK_SECONDS = 5;

    /// In a container, the host's own name may not resolve for a while after the start.
    private static final int TRIES_IF_UNRESOLVED = 60;

    /// The limit on connections that have not sent a hello yet.
    private static final int MAX_AWAITING_HELLO = 256;

    /// The limit on connected or dialed peers that are not in the configuration. They may be about to join.
    private static final int MAX_UNCONFIGURED = 64;

    /// Each dialed address takes a thread and a socket.
    private static final int MAX_HELLO_ADDRESSES = 8;

    private final ElectionSettings settings;
    private final PeerSecurity security;
    private final Inbox inbox;
    private final EventLoopGroup loops = EventLoops.named("election", 1);
    private final EventLoop loop = loops.next();
    private final Map<ServerId, ElectionPeer> peers = new HashMap<>();
    private Map<ServerId, List<InetSocketAddress>> members = Map.of();
    private final LimitedLog warnings = LimitedLog.ofWarnings(LOG);
    private final PeerFailures failures = PeerFailures.ofElectionPort();
    private int awaitingHello;
    private Event.PatienceChanged patience = new Event.PatienceChanged(false);
    private final ElectionTrials trials = new ElectionTrials(this);
    private volatile Supplier<List<ServerId>> electable = List::of;
    private volatile boolean rejoinsSlowly;
    private volatile List<PeerListener> listeners = List.of();
    private volatile List<String> advertised = List.of();
    private volatile Predicate<ServerId> expected = ignored -> true;
    private volatile boolean closed;

    public ElectionPort(ElectionSettings settings, PeerSecurity security, Inbox inbox) {
        this.settings = settings;
        this.security = security;
        this.inbox = inbox;
        var _ = loop.scheduleWithFixedDelay(this::onTick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /// Returns the port as soon as one address of {@link #listenAt} is bound. The other addresses are retried in the
    /// background. If none can be bound, it retries for as many seconds as the settings allow.
    ///
    /// @throws PortUnavailableException if no address can be bound
    public int awaitBound() {
        long beganAtNanos = System.nanoTime();
        while (true) {
            for (PeerListener listener : listeners) {
                InetSocketAddress open = listener.boundAddress();
                if (open != null) {
                    return open.getPort();
                }
            }
            List<PortUnavailableException> failures = listeners.stream()
                    .flatMap(listener -> listener.failure().stream())
                    .toList();
            boolean allHaveFailed = failures.size() == listeners.size();
            if (allHaveFailed
                    && (retriesExhausted(failures, beganAtNanos)
                            || Thread.currentThread().isInterrupted())) {
                throw failures.getFirst();
            }
            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
        }
    }

    private boolean retriesExhausted(List<PortUnavailableException> failures, long beganAtNanos) {
        int tries = settings.bindTries();
        boolean unresolved = failures.stream().anyMatch(failure -> failure.getCause() instanceof UnknownHostException);
        int maxTries = unresolved ? Math.max(tries, TRIES_IF_UNRESOLVED) : tries;
        return tries > 0 && System.nanoTime() - beganAtNanos >= (maxTries - 1) * BIND_RETRY_NANOS;
    }

    /// Listens on `addresses` only. Connections that were accepted at a removed address are closed: a newer
    /// configuration may assign that address to another server, for which the peer may mistake this one.
    ///
    /// @param advertised the addresses for this server's hello: `host:port`, with IPv6 literals in brackets
    public synchronized void listenAt(List<InetSocketAddress> addresses, List<String> advertised) {
        if (closed) {
            return;
        }
        this.advertised = List.copyOf(advertised);
        listeners =
                PeerListener.move(listeners, addresses, at -> PeerListener.open("elections", at, loops, this::admit));
        EventLoops.execute(loop, () -> peers.values().forEach(ElectionPeer::closeIfListenerIsClosed));
    }

    /// Sets the servers and their election addresses. Any other server is dialed only in reply to
    /// its hello. A removed server keeps its connection. A server that has moved may not know it
    /// yet, so its old address is tried too, unless another server has that address now.
    public void setMembers(Map<ServerId, List<InetSocketAddress>> addresses) {
        Map<ServerId, List<InetSocketAddress>> copy = Map.copyOf(addresses);
        EventLoops.execute(loop, () -> {
            members = copy;
            copy.values().forEach(ElectionPort::lookUp);
            Set<InetSocketAddress> taken =
                    copy.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
            peers.values().forEach(peer -> peer.configure(addressesOf(peer.peer()), taken));
            peers.values().removeIf(peer -> !members.containsKey(peer.peer()) && !peer.isConnected());
        });
    }

    /// Limits the dials outside elections to the servers that `isExpected` accepts. The address of a server
    /// that is gone can pass to a server of another ensemble, which would take this server for one of its
    /// members.
    public void expectOnly(Predicate<ServerId> isExpected) {
        expected = isExpected;
    }

    /// Sends this server's newest state to `to`, replacing any unsent older one.
    public void notify(ServerId to, ElectionNotification notification) {
        if (to.equals(settings.self())) {
            inbox.post(new Event.NotificationReceived(to, notification));
            return;
        }
        EventLoops.execute(loop, () -> {
            if (peers.containsKey(to) || members.containsKey(to)) {
                peerOf(to).send(notification);
            }
        });
    }

    public PeerFailures failures() {
        return failures;
    }

    /// Makes the port try new connections to these servers from time to time.
    public void tryConnectionsTo(Supplier<List<ServerId>> voters) {
        electable = voters;
    }

    /// Why such connections fail; empty if they work. The pings then ask the other servers to keep their leader.
    public Optional<Sentence> risk() {
        return trials.risk();
    }

    /// While that is so, the pings ask the other servers to wait for a silent leader.
    public void setRejoinsSlowly(boolean isSlow) {
        rejoinsSlowly = isSlow;
        EventLoops.execute(loop, this::announcePatience);
    }

    /// @param onResult gets null if the trial has succeeded; called on the event loop
    void startTrial(ServerId voter, List<InetSocketAddress> addresses, Consumer<@Nullable PeerFailure> onResult) {
        EventLoops.execute(loop, () -> new TrialConnection(this, voter, onResult).start(loop, addresses));
    }

    // ---- on the event loop

    private void onTick() {
        List.copyOf(peers.values()).forEach(ElectionPeer::onTick);
        members.values().forEach(ElectionPort::lookUp);
        failures.review();
        trials.onTick(electable.get().stream()
                .filter(voter -> peers.containsKey(voter) && peerOf(voter).answersTrials())
                .collect(Collectors.toMap(voter -> voter, this::addressesOf)));
        reviewPatience();
    }

    /// Keeps the last addresses current, also of the servers that this one has never had to dial.
    private static void lookUp(List<InetSocketAddress> addresses) {
        for (InetSocketAddress address : addresses) {
            var _ = HostNames.SYSTEM.lookUp(address.getHostString());
        }
    }

    void announcePatience() {
        List.copyOf(peers.values()).forEach(ElectionPeer::announcePatience);
        reviewPatience();
    }

    void reviewPatience() {
        Stream<ServerId> atRisk = Stream.concat(
                isAtRisk() ? Stream.of(settings.self()) : Stream.empty(),
                peers.values().stream().filter(ElectionPeer::isAtRisk).map(ElectionPeer::peer));
        var next = new Event.PatienceChanged(
                needsPatience() || peers.values().stream().anyMatch(ElectionPeer::needsPatience),
                atRisk.collect(Collectors.toUnmodifiableSet()));
        if (!next.equals(patience)) {
            patience = next;
            inbox.post(next);
        }
    }

    /// An accepted connection has failed before its hello. Probes of the port just close or reset theirs.
    void onRefused(Channel channel, Throwable cause) {
        PeerFailure failure = PeerFailure.of(cause);
        if (failure.cause() != PeerFailure.Cause.CONNECTION) {
            failures.add(addressOf(channel), failure);
        } else if (!(cause instanceof IOException)) {
            warnings.log("Refused the election connection from {}: {}", addressOf(channel), cause.toString());
        }
    }

    private static String addressOf(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getHostString() : "a peer";
    }

    private ElectionPeer peerOf(ServerId peer) {
        return peers.computeIfAbsent(peer, ignored -> {
            ElectionPeer created = new ElectionPeer(this, loop, peer);
            created.configure(addressesOf(peer), Set.of());
            return created;
        });
    }

    private List<InetSocketAddress> addressesOf(ServerId peer) {
        return members.getOrDefault(peer, List.of());
    }

    private void admit(SocketChannel channel) {
        if (awaitingHello >= MAX_AWAITING_HELLO) {
            var _ = channel.close();
            return;
        }
        awaitingHello++;
        channel.config().setKeepAlive(settings.keepAlive());
        ElectionConnection connection = new ElectionConnection(this, channel, null);
        security.encryption().acceptPeer(channel);
        security.sasl().accept(channel, ElectionConnection::helloBytes, cause -> onRefused(channel, cause));
        channel.pipeline().addLast(connection);
        connection.expectHello(settings.helloTimeoutMillis());
    }

    void decrementAwaitingHello() {
        awaitingHello--;
    }

    /// Handles the hello of an accepted connection. Returns the peer if the connection is kept, otherwise null.
    @Nullable
    ElectionPeer onHello(ElectionCodec.Hello from, Channel channel) {
        ServerId peer = from.server();
        if (peer.equals(TrialConnection.ID)) {
            failures.remove(addressOf(channel));
            var _ = channel.writeAndFlush(Unpooled.copyLong(settings.self().value()));
            return null;
        }
        if (peer.equals(settings.self())) {
            warnings.log(
                    "{} identifies as server {}, which is this server's id: two servers have the same id",
                    channel.remoteAddress(),
                    peer);
            return null;
        }
        if (!members.containsKey(peer) && !hasRoomFor(peer)) {
            warnings.log("Too many servers that are not in the configuration; refused {}", channel.remoteAddress());
            return null;
        }
        failures.remove(addressOf(channel));
        if (peer.compareTo(settings.self()) > 0) {
            lookUp(addressesOf(peer));
            ElectionPeer known = peerOf(peer);
            known.keep(channel);
            return known;
        }
        // A starting server listens before it has the members, and dials them then. Other peers repeat their hello.
        if (!members.isEmpty()) {
            dialBack(from, channel);
        }
        return null;
    }

    /// As in ZooKeeper, a non-member is dialed too: it must find the leader before it can be added.
    /// With TLS or SASL, its hello arrives here only after it has authenticated.
    private void dialBack(ElectionCodec.Hello from, Channel channel) {
        if (from.addresses().isEmpty() && !members.containsKey(from.server())) {
            warnings.log(
                    "Server {} at {} is not in the configuration, and sends no address to connect to. To let it join,"
                            + " put its host name into its own server line, and set quorumListenOnAllIPs=true there",
                    from.server(),
                    channel.remoteAddress());
            return;
        }
        peerOf(from.server())
                .dialBack(from.addresses().stream()
                        .limit(MAX_HELLO_ADDRESSES)
                        .map(ElectionPort::parsed)
                        .toList());
    }

    private boolean hasRoomFor(ServerId nonMember) {
        return peers.containsKey(nonMember)
                || peers.values().stream().filter(peer -> !peer.isConfigured()).count() < MAX_UNCONFIGURED;
    }

    /// The codec has already checked the form `host:port`.
    private static InetSocketAddress parsed(String text) {
        HostPort address = HostPort.parse(text);
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }

    /// Reports the lost connection, and removes the peer if it is not in the configuration.
    void disconnected(ServerId peer) {
        inbox.post(new Event.PeerLost(peer));
        if (!members.containsKey(peer)) {
            peers.remove(peer);
        }
    }

    /// Stops listening, closes all connections, and waits until the thread has ended.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            listeners.forEach(PeerListener::close);
        }
        EventLoops.execute(
                loop,
                () -> peers.values().forEach(peer -> {
                    peer.stopDialing();
                    peer.disconnect();
                }));
        EventLoops.shutDown(loops);
    }

    // ---- for its connections

    ElectionSettings settings() {
        return settings;
    }

    Inbox inbox() {
        return inbox;
    }

    LimitedLog warnings() {
        return warnings;
    }

    byte[] hello(ServerId id) {
        return ElectionCodec.writeHello(new ElectionCodec.Hello(id, advertised));
    }

    /// TLS, the hello with this id, and SASL.
    List<PeerDialer.SetupStep> setupSteps(ServerId id) {
        PeerDialer.SetupStep tls =
                id.equals(TrialConnection.ID) ? security.encryption()::onDialedAfresh : security.encryption()::onDialed;
        return List.of(tls, (dialed, _) -> {
            Future<Void> sent = dialed.writeAndFlush(Unpooled.wrappedBuffer(hello(id)));
            Future<Channel> authenticated = security.sasl().onDialed(dialed);
            return authenticated == null ? sent : authenticated;
        });
    }

    boolean expects(ServerId peer) {
        return expected.test(peer);
    }

    boolean needsPatience() {
        return rejoinsSlowly || isAtRisk();
    }

    boolean isAtRisk() {
        return risk().isPresent();
    }

    boolean isClosed() {
        return closed;
    }
}
