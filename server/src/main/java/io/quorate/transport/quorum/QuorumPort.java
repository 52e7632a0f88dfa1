package io.quorate.transport.quorum;

import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.quorate.metrics.LearnerTimes;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.replica.LinkId;
import io.quorate.transport.EventLoops;
import io.quorate.transport.Inbox;
import io.quorate.transport.LimitedLog;
import io.quorate.transport.PeerDialer;
import io.quorate.transport.PeerFailure;
import io.quorate.transport.PeerFailures;
import io.quorate.transport.PeerListener;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.SocketLoops;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Both sides of the port between a leader and its learners. A follower serves observers with the same protocol
/// on another port. A server opens only one of the two at a time.
///
/// The methods are for the replica thread only, and never wait for a peer or the inbox. Messages are sent at
/// the next `flush`. The port has no read timeout: the replica drops silent links.
public final class QuorumPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumPort.class);

    private static final long SNAPSHOT_KEPT_MINUTES = 3;

    /// Longer than a name's lookup takes before its last address is used.
    private static final long BIND_MILLIS = 100;

    private final QuorumSettings settings;
    private final PeerSecurity security;
    private final Inbox inbox;
    private final IncomingSnapshots incomingSnapshots;
    private final SharedSnapshotEncodings encodings = new SharedSnapshotEncodings();
    private final EventLoop loop;

    private final Map<LinkId, Link> links = new ConcurrentHashMap<>();
    private final LearnerTimes learnerTimes = new LearnerTimes();
    private final AtomicLong lastAccepted = new AtomicLong();
    private final List<Link> pendingLinks = new ArrayList<>();
    private final ParkedConnections parked = new ParkedConnections();

    private final LimitedLog warnings = LimitedLog.ofWarnings(LOG);
    private final PeerFailures refusals = PeerFailures.ofQuorumPort();
    private List<InetSocketAddress> learnerAddresses = List.of();
    private List<InetSocketAddress> observerAddresses = List.of();

    /// Owned by the event loop.
    private @Nullable Future<?> snapshotExpiry;

    private volatile boolean readingPaused;

    private volatile Accepting accepting = Accepting.NOTHING;
    private volatile boolean expectsLearners;
    private volatile List<PeerListener> listeners = List.of();

    private enum Accepting {
        NOTHING,
        LEARNERS,
        OBSERVERS
    }

    /// @param loops must outlive the port
    public QuorumPort(
            SocketLoops loops,
            QuorumSettings settings,
            PeerSecurity security,
            Inbox inbox,
            SnapshotReceiver.Factory receiverFactory) {
        this.loop = loops.forLearners();
        this.settings = settings;
        this.security = security;
        this.inbox = inbox;
        incomingSnapshots = new IncomingSnapshots(receiverFactory, settings.maxBufferBytes());
    }

    // ---- links

    /// Connects to a leader. All addresses are tried in parallel, several times each, and resolved again each
    /// time. The result is {@link io.quorate.replica.Event.LeaderConnected}, or
    /// {@link io.quorate.replica.Event.LinkLost} within the timeout.
    ///
    /// @param link a negative id that has not been used before
    public void dial(LinkId link, List<InetSocketAddress> addresses, long timeoutMillis) {
        dial(
                link,
                addresses,
                timeoutMillis,
                failure -> warnings().log("Could not connect to the leader at {}: {}", addresses, failure.detail()));
    }

    /// @param onFailed is told why, if the link ends before it is connected
    public void dial(
            LinkId link, List<InetSocketAddress> addresses, long timeoutMillis, Consumer<PeerFailure> onFailed) {
        Link dialed = new Link(this, link, loop, true);
        links.put(link, dialed);
        EventLoops.execute(loop, () -> dialed.dial(addresses, timeoutMillis, onFailed));
    }

    /// Sends `message` after all earlier messages on this link. Does nothing if the link is closed.
    public void send(LinkId link, PeerMessage message) {
        Link target = links.get(link);
        if (target != null) {
            target.send(incomingSnapshots.withReceivedPart(message));
        }
    }

    /// Streams `source`, in order with the other messages. Another thread reads `source` for the whole
    /// transfer, so it must be immutable.
    ///
    /// @param alreadyReceived the part of the snapshot that the learner already has
    public void sendSnapshot(LinkId link, SnapshotSource source, SnapshotPart alreadyReceived) {
        send(link, new SnapshotMessage(encodings, source, alreadyReceived));
    }

    /// Streams `message`, in order with the other messages.
    public void send(LinkId link, LongMessage message) {
        Link target = links.get(link);
        if (target != null) {
            target.packets().add(message);
        }
    }

    /// Whether the link exists. Thread-safe.
    public boolean has(LinkId link) {
        return links.containsKey(link);
    }

    /// Hands all messages since the last flush to the event loop.
    public void flush() {
        for (Link link : pendingLinks) {
            deliver(link, link.takePackets());
        }
        pendingLinks.clear();
    }

    /// While paused, each link stops reading after its next read, so TCP applies back-pressure to the peer.
    public void pauseReading(boolean paused) {
        if (paused != readingPaused) {
            readingPaused = paused;
            if (!paused) {
                links.values().forEach(link -> EventLoops.execute(loop, link::resumeReading));
            }
        }
    }

    /// Closes the link immediately. Output that the socket does not accept at once is lost. `LinkLost` follows,
    /// as for every close.
    public void drop(LinkId link) {
        Link target = links.get(link);
        if (target != null) {
            PacketBatch last = target.takePackets();
            if (!EventLoops.execute(loop, () -> target.deliverAndClose(last))) {
                last.release();
            }
        }
    }

    private void deliver(Link link, PacketBatch packets) {
        if (!EventLoops.execute(loop, () -> link.deliver(packets))) {
            packets.release();
        }
    }

    // ---- learners

    /// Opens the port for learners, or closes it and drops the learners that it has accepted. If the port is in
    /// use, the bind is retried until it succeeds or the port is closed.
    public void acceptLearners(boolean wanted) {
        accept(wanted ? Accepting.LEARNERS : Accepting.NOTHING);
        if (wanted) {
            EventLoops.execute(loop, () -> parked.release(this::admit));
        }
    }

    /// While this server may win an election, the port for learners is open, and their connections wait for
    /// {@link #acceptLearners}. A follower closes it, as backups and probes find the leader by its open port.
    public void expectLearners(boolean wanted) {
        if (wanted != expectsLearners) {
            expectsLearners = wanted;
            if (wanted) {
                listenEarly();
            } else {
                listen(accepting);
                EventLoops.execute(loop, parked::close);
            }
        }
    }

    private void listenEarly() {
        try {
            listen(accepting);
            listeners.forEach(listener -> listener.awaitFirstAttempt(BIND_MILLIS));
        } catch (IllegalStateException | OutOfMemoryError e) {
            // A listener needs descriptors and a thread. Without them, this server can still vote and follow.
            warnings.log("Could not open the quorum port before the election: {}", e.toString());
        }
    }

    /// Like {@link #acceptLearners}, for the port on which a follower serves observers.
    public void acceptObservers(boolean wanted) {
        accept(wanted ? Accepting.OBSERVERS : Accepting.NOTHING);
    }

    /// Sets the addresses for learners and observers, and moves an open port to them. Existing links stay open.
    public void listenAt(List<InetSocketAddress> learners, List<InetSocketAddress> observers) {
        learnerAddresses = learners;
        observerAddresses = observers;
        listen(accepting);
    }

    private void accept(Accepting wanted) {
        if (accepting != wanted && accepting != Accepting.NOTHING) {
            listen(Accepting.NOTHING);
            links.values().stream().filter(Link::isAccepted).forEach(link -> EventLoops.execute(loop, link::close));
        }
        listen(wanted);
    }

    private void listen(Accepting wanted) {
        accepting = wanted;
        List<InetSocketAddress> addresses = switch (wanted) {
            case NOTHING -> expectsLearners ? learnerAddresses : List.of();
            case LEARNERS -> learnerAddresses;
            case OBSERVERS -> observerAddresses;
        };
        listeners = PeerListener.move(listeners, addresses, at -> PeerListener.open("learners", at, loop, this::admit));
    }

    /// The bound port of the first address for learners; empty if it is not open.
    public OptionalInt learnersPort() {
        InetSocketAddress address =
                accepting == Accepting.LEARNERS ? listeners.getFirst().boundAddress() : null;
        return address == null ? OptionalInt.empty() : OptionalInt.of(address.getPort());
    }

    /// Returns null if the link is closed. Thread-safe.
    public @Nullable LearnerConnection connection(LinkId link, ServerId learner) {
        Link target = links.get(link);
        return target == null ? null : target.connection(learner);
    }

    /// The links that this server has accepted, or those that it has dialed. Thread-safe.
    public List<PeerSocket> sockets(boolean accepted) {
        return links.values().stream()
                .filter(link -> link.isAccepted() == accepted)
                .map(Link::socket)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(PeerSocket::learner))
                .toList();
    }

    /// Closes the link at an operator's request. Thread-safe.
    public void terminate(LinkId link) {
        Link target = links.get(link);
        if (target != null) {
            EventLoops.execute(loop, () -> target.close("an operator has asked for it through JMX"));
        }
    }

    /// The latencies of learners, including disconnected ones.
    public LearnerTimes learnerTimes() {
        return learnerTimes;
    }

    /// Resets the statistics of `link`. Thread-safe.
    public void resetTraffic(LinkId link) {
        Link target = links.get(link);
        if (target != null) {
            target.traffic().reset();
        }
    }

    private void admit(SocketChannel channel) {
        if (expectsLearners && accepting == Accepting.NOTHING) {
            parked.add(channel);
            return;
        }
        Link link = new Link(this, new LinkId(lastAccepted.incrementAndGet()), loop, false);
        links.put(link.id(), link);
        // Register first, then check. Closing the port uses the opposite order, so no link is missed.
        boolean open = accepting != Accepting.NOTHING;
        if (open && links.size() <= settings.maxLearners()) {
            link.accepted(channel);
        } else {
            warnings.log(
                    "Refused a learner at {}: {}",
                    channel.remoteAddress(),
                    open
                            ? "too many learners; the limit is " + settings.maxLearners()
                            : "this server is not accepting learners");
            links.remove(link.id());
            var _ = channel.close();
        }
    }

    /// Drops all links, and returns once no more connections are accepted.
    @Override
    public void close() {
        expectLearners(false);
        accept(Accepting.NOTHING);
        links.values().forEach(link -> EventLoops.execute(loop, link::close));
    }

    // ---- for its links

    boolean isReadingPaused() {
        return readingPaused;
    }

    void markPending(Link link) {
        pendingLinks.add(link);
    }

    @Nullable
    Link linkWithToken(long token) {
        return links.values().stream()
                .filter(link -> link.token() == token)
                .findAny()
                .orElse(null);
    }

    List<PeerDialer.SetupStep> setupSteps() {
        return List.of(
                security.encryption()::onDialed,
                (dialed, ignored) -> security.sasl().onDialed(dialed));
    }

    void remove(Link link) {
        links.remove(link.id());
    }

    /// Whether a link with this much unsent output must be dropped: the total exceeds the limit, and the link
    /// exceeds its equal share. So a slow learner does not affect the others. All links run on one event loop.
    boolean exceedsLimit(long bytes) {
        long max = settings.maxOutboundBytes();
        return bytes > max / Math.max(1, links.size())
                && links.values().stream().mapToLong(Link::waitingBytes).sum() > max;
    }

    QuorumSettings settings() {
        return settings;
    }

    PeerSecurity security() {
        return security;
    }

    Inbox inbox() {
        return inbox;
    }

    public PeerFailures refusals() {
        return refusals;
    }

    LimitedLog warnings() {
        return warnings;
    }

    IncomingSnapshots incomingSnapshots() {
        return incomingSnapshots;
    }

    /// Keeps an interrupted snapshot for as long as a leader might resume it.
    void keep(IncomingSnapshots.Transfer transfer) {
        transfer.interrupt();
        if (snapshotExpiry != null) {
            snapshotExpiry.cancel(false);
        }
        snapshotExpiry = loop.schedule(incomingSnapshots::discard, SNAPSHOT_KEPT_MINUTES, TimeUnit.MINUTES);
    }
}
