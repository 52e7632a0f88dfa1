package io.quorate.transport.election;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.quorate.model.ServerId;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.replica.Event;
import io.quorate.transport.EventLoops;
import io.quorate.transport.Inbox;
import io.quorate.transport.LimitedWarnings;
import io.quorate.transport.PeerListener;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.PortUnavailableException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The port on which servers exchange election notifications.
///
/// One event loop owns all of its state. The methods are thread-safe and, except for `start` and `close`, do
/// not block. The port manages its connections itself, and resends the last notification when a peer
/// reconnects.
public final class ElectionPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionPort.class);
    private static final long BETWEEN_TRIES_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long BETWEEN_LOOKS_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /// In a container, the host's own name may not resolve for a while after the start.
    private static final int TRIES_WITHOUT_NAME = 60;

    /// The limit on connections that have not sent a hello yet.
    private static final int MAX_STRANGERS = 256;

    /// The limit on connected peers that are not in the configuration. They may be about to join.
    private static final int MAX_UNCONFIGURED = 64;

    private final ElectionSettings settings;
    private final PeerSecurity security;
    private final Inbox inbox;
    private final EventLoopGroup loops = EventLoops.named("election", 1);
    private final EventLoop loop = loops.next();
    private final Map<ServerId, ElectionPeer> correspondents = new HashMap<>();
    private Map<ServerId, List<InetSocketAddress>> members = Map.of();
    private final LimitedWarnings warnings = new LimitedWarnings(LOG);
    private int strangers;
    private volatile List<PeerListener> listeners = List.of();
    private volatile List<String> advertised = List.of();
    private volatile boolean closed;

    public ElectionPort(ElectionSettings settings, Inbox inbox) {
        this(settings, PeerSecurity.NONE, inbox);
    }

    public ElectionPort(ElectionSettings settings, PeerSecurity security, Inbox inbox) {
        this.settings = settings;
        this.security = security;
        this.inbox = inbox;
    }

    /// Listens, and returns the port as soon as one address is bound. The other addresses are retried in the
    /// background. If none can be bound, it retries for as many seconds as the settings allow.
    ///
    /// @throws PortUnavailableException if no address can be bound
    public int start() {
        listenAt(settings.listen(), settings.advertised());
        long beganAtNanos = System.nanoTime();
        while (true) {
            for (PeerListener listener : listeners) {
                InetSocketAddress open = listener.openAt();
                if (open != null) {
                    return open.getPort();
                }
            }
            List<PeerListener.Failure> failures = listeners.stream()
                    .flatMap(listener -> listener.failure().stream())
                    .toList();
            boolean allHaveFailed = failures.size() == listeners.size();
            if (allHaveFailed
                    && (isEnough(failures, beganAtNanos)
                            || Thread.currentThread().isInterrupted())) {
                PeerListener.Failure first = failures.getFirst();
                throw new PortUnavailableException(first.sentence(), first.cause());
            }
            LockSupport.parkNanos(BETWEEN_LOOKS_NANOS);
        }
    }

    private boolean isEnough(List<PeerListener.Failure> failures, long beganAtNanos) {
        int tries = settings.bindTries();
        boolean nameless = failures.stream().anyMatch(PeerListener.Failure::isNameless);
        int enough = nameless ? Math.max(tries, TRIES_WITHOUT_NAME) : tries;
        return tries > 0 && System.nanoTime() - beganAtNanos >= (enough - 1) * BETWEEN_TRIES_NANOS;
    }

    /// Moves the port to `addresses`. Connections that were accepted at a removed address are closed: a newer
    /// configuration may assign that address to another server, for which the peer may mistake this one.
    ///
    /// @param advertised the addresses for this server's hello; empty for the bound addresses
    public synchronized void listenAt(List<InetSocketAddress> addresses, List<String> advertised) {
        if (closed) {
            return;
        }
        this.advertised = List.copyOf(advertised);
        List<PeerListener> before = listeners;
        List<PeerListener> after = PeerListener.at(
                addresses, before, address -> new PeerListener("elections", address, loops, this::admit));
        listeners = after;
        for (PeerListener listener : before) {
            if (!after.contains(listener)) {
                Channel left = listener.channel();
                listener.close();
                execute(() -> correspondents.values().forEach(peer -> peer.comeAgain(left)));
            }
        }
        after.stream().filter(listener -> !before.contains(listener)).forEach(PeerListener::open);
    }

    private static String text(InetSocketAddress bound) {
        String host = bound.getAddress().getHostAddress();
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + bound.getPort();
    }

    /// Sets the servers and their election addresses. Only these are dialed. A removed server keeps its
    /// connection, but is not dialed again. A server that has moved may not know it yet, so its old address is
    /// tried too, unless another server has that address now.
    public void members(Map<ServerId, List<InetSocketAddress>> addresses) {
        Map<ServerId, List<InetSocketAddress>> copy = Map.copyOf(addresses);
        execute(() -> {
            members = copy;
            Set<InetSocketAddress> taken =
                    copy.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
            correspondents.values().forEach(peer -> peer.configure(addressesOf(peer.peer()), taken));
        });
    }

    /// Sends this server's newest state to `to`, replacing any unsent older one. Call it only after `start`.
    public void notify(ServerId to, ElectionNotification notification) {
        if (to.equals(settings.self())) {
            inbox.post(new Event.NotificationReceived(to, notification));
            return;
        }
        execute(() -> {
            ElectionPeer peer = correspondents.get(to);
            if (peer != null || members.containsKey(to)) {
                peerOf(to).say(framed(notification));
            }
        });
    }

    private static byte[] framed(ElectionNotification notification) {
        byte[] body = ElectionCodec.write(notification);
        JuteWriter frame = new JuteWriter(Integer.BYTES + body.length);
        frame.writeBuffer(body);
        return frame.toByteArray();
    }

    private void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ignored) {
            // The port is closed.
        }
    }

    // ---- on the event loop

    private ElectionPeer peerOf(ServerId peer) {
        return correspondents.computeIfAbsent(peer, ignored -> {
            ElectionPeer made = new ElectionPeer(this, loop, peer);
            made.configure(addressesOf(peer), Set.of());
            return made;
        });
    }

    private List<InetSocketAddress> addressesOf(ServerId peer) {
        return members.getOrDefault(peer, List.of());
    }

    private void admit(SocketChannel channel) {
        if (strangers >= MAX_STRANGERS) {
            var unused = channel.close();
            return;
        }
        strangers++;
        channel.config().setKeepAlive(settings.keepAlive());
        ElectionConnection connection = new ElectionConnection(this, channel, null);
        security.encryption().accept(channel);
        security.proof()
                .accept(
                        channel,
                        ElectionPort::helloBytes,
                        why -> warnings.warn(
                                "Refused the election connection from {}: {}", channel.remoteAddress(), why));
        channel.pipeline().addLast(connection);
        connection.expectHello(settings.helloTimeoutMillis());
    }

    private static int helloBytes(ByteBuf in) {
        byte[] bytes = ByteBufUtil.getBytes(in, in.readerIndex(), in.readableBytes(), true);
        return ElectionCodec.sizeOfHello(bytes, 0, bytes.length);
    }

    void strangerLess() {
        strangers--;
    }

    /// Handles the hello of an accepted connection. Returns the peer if the connection is kept, otherwise null.
    @Nullable
    ElectionPeer greeted(ElectionCodec.Hello from, Channel channel) {
        ServerId peer = from.server();
        if (peer.equals(settings.self())) {
            warnings.warn(
                    "{} identifies as server {}, which is this server's id: two servers have the same id",
                    channel.remoteAddress(),
                    peer);
            return null;
        }
        if (peer.compareTo(settings.self()) < 0) {
            if (members.containsKey(peer)) {
                peerOf(peer)
                        .calledFrom(from.addresses().stream()
                                .map(ElectionPort::parsed)
                                .toList());
            } else {
                warnings.warn("Server {} at {} is not in the configuration", peer, channel.remoteAddress());
            }
            return null;
        }
        if (!members.containsKey(peer) && unconfigured() >= MAX_UNCONFIGURED) {
            warnings.warn("Too many servers that are not in the configuration; refused {}", channel.remoteAddress());
            return null;
        }
        ElectionPeer known = peerOf(peer);
        known.keep(channel);
        return known;
    }

    private long unconfigured() {
        return correspondents.values().stream()
                .filter(peer -> !peer.isConfigured())
                .count();
    }

    /// The codec has already checked the form `host:port`.
    private static InetSocketAddress parsed(String address) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, colon);
        String bare = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        return InetSocketAddress.createUnresolved(bare, Integer.parseInt(address.substring(colon + 1)));
    }

    /// Reports the lost connection, and removes the peer if it is not in the configuration.
    void disconnected(ServerId peer) {
        inbox.post(new Event.PeerLost(peer));
        if (!members.containsKey(peer)) {
            correspondents.remove(peer);
        }
    }

    /// Stops listening, closes all connections, and waits until the thread has ended.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            listeners.forEach(PeerListener::close);
        }
        execute(() -> correspondents.values().forEach(peer -> {
            peer.stopDialling();
            peer.hangUp();
        }));
        EventLoops.end(loops);
    }

    // ---- for its connections

    ElectionSettings settings() {
        return settings;
    }

    PeerSecurity security() {
        return security;
    }

    Inbox inbox() {
        return inbox;
    }

    LimitedWarnings warnings() {
        return warnings;
    }

    byte[] hello() {
        List<String> told = advertised;
        if (told.isEmpty()) {
            told = listeners.stream()
                    .map(PeerListener::openAt)
                    .filter(Objects::nonNull)
                    .map(ElectionPort::text)
                    .toList();
        }
        return ElectionCodec.writeHello(new ElectionCodec.Hello(settings.self(), told));
    }

    boolean isClosed() {
        return closed;
    }
}
