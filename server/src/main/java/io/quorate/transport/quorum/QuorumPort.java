package io.quorate.transport.quorum;

import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.quorate.metrics.LearnerTimes;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.replica.LinkId;
import io.quorate.transport.Inbox;
import io.quorate.transport.LimitedWarnings;
import io.quorate.transport.PeerListener;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.SocketLoops;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The port between a leader and its learners, both sides of it; and the one between a follower and the observers that
/// it serves, which speak in the same way. A server opens one of them at a time.
///
/// The methods belong to the one thread that carries out effects; none of them waits for a peer or
/// for the inbox. What is sent leaves with the next `flush`. How long a link may be silent is not
/// decided here: whoever counts time drops the link.
public final class QuorumPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumPort.class);

    private static final int KEPT_BYTES = 64 << 10;
    private static final long SNAPSHOT_KEPT_MINUTES = 3;

    private final QuorumSettings settings;
    private final PeerSecurity security;
    private final Inbox inbox;
    private final IncomingSnapshots incomingSnapshots;
    private final SnapshotReadings readings = new SnapshotReadings();
    private final EventLoop loop;

    private final Map<LinkId, Link> links = new ConcurrentHashMap<>();
    private final LearnerTimes learnerTimes = new LearnerTimes();
    private final AtomicLong lastAccepted = new AtomicLong();
    private final List<Link> touched = new ArrayList<>();

    /// The last message that was sent since the last flush, and its bytes.
    private @Nullable PeerMessage encoded;

    private JuteWriter jute = new JuteWriter(4096);
    private final LimitedWarnings warnings = new LimitedWarnings(LOG);
    private List<PeerListener> doorsForLearners;
    private List<PeerListener> doorsForObservers;

    /// Belongs to the event loop.
    private @Nullable Future<?> snapshotExpiry;

    private volatile boolean readingPaused;

    /// Those that are open; none if nobody is accepted.
    private volatile List<PeerListener> open = List.of();

    /// @param loops must live longer than the port
    public QuorumPort(SocketLoops loops, QuorumSettings settings, Inbox inbox, SnapshotReceiver.Reception reception) {
        this(loops, settings, PeerSecurity.NONE, inbox, reception);
    }

    public QuorumPort(
            SocketLoops loops,
            QuorumSettings settings,
            PeerSecurity security,
            Inbox inbox,
            SnapshotReceiver.Reception reception) {
        this.loop = loops.forLearners();
        this.settings = settings;
        this.security = security;
        this.inbox = inbox;
        incomingSnapshots = new IncomingSnapshots(reception, settings.maxBufferBytes());
        doorsForLearners = listeners(settings.listen(), List.of());
        doorsForObservers = listeners(settings.listenForObservers(), List.of());
    }

    private List<PeerListener> listeners(List<InetSocketAddress> addresses, List<PeerListener> present) {
        return PeerListener.at(addresses, present, address -> new PeerListener("learners", address, loop, this::admit));
    }

    // ---- links

    /// Connects to a leader: five tries for each address, all addresses at a time, all names
    /// resolved again. Either {@link io.quorate.replica.Event.LeaderDialled} follows, or within the
    /// limit {@link io.quorate.replica.Event.LinkLost}.
    ///
    /// @param link negative, and not used before
    public void dial(LinkId link, List<InetSocketAddress> addresses, long timeoutMillis) {
        Link dialled = new Link(this, link, loop, true);
        links.put(link, dialled);
        execute(dialled, () -> dialled.dial(addresses, timeoutMillis));
    }

    /// Sends `message` after everything sent before on this link; nothing if the link is gone.
    public void send(LinkId link, PeerMessage message) {
        Link known = links.get(link);
        if (known != null) {
            encode(incomingSnapshots.offering(message));
            // Who has logged a proposal gains nothing by learning at once that it is committed, unless a client waits.
            known.packets().add(jute.buffer(), jute.size(), !(message instanceof PeerMessage.Commit));
            known.traffic().said(message);
        }
    }

    /// What goes to several learners is said to one after the other, and encoded once.
    @SuppressWarnings("ReferenceEquality") // an equal one is merely encoded again
    private void encode(PeerMessage message) {
        if (message != encoded) {
            jute.reset();
            PeerCodec.write(message, jute);
            encoded = message;
        }
    }

    /// Streams `source` after everything sent before and before everything sent later. It is read
    /// by another thread for as long as the learner takes, so it must not change.
    ///
    /// @param held what the learner has of it already
    public void sendSnapshot(LinkId link, SnapshotSource source, SnapshotPart held) {
        send(link, new SnapshotMessage(readings, source, held));
    }

    /// Streams `message` after everything sent before and before everything sent later.
    public void send(LinkId link, LongMessage message) {
        Link known = links.get(link);
        if (known != null) {
            known.packets().add(message);
        }
    }

    /// Whether the link is there. From any thread.
    public boolean has(LinkId link) {
        return links.containsKey(link);
    }

    /// Hands what was sent since the last flush to the event loops.
    public void flush() {
        for (Link link : touched) {
            deliver(link, link.takePackets());
        }
        touched.clear();
        encoded = null;
        if (jute.buffer().length > KEPT_BYTES) {
            jute = new JuteWriter(KEPT_BYTES);
        }
    }

    /// While paused, a link stops reading after its next read, and TCP slows the other side down.
    public void pauseReading(boolean paused) {
        if (paused != readingPaused) {
            readingPaused = paused;
            if (!paused) {
                links.values().forEach(link -> execute(link, link::resumeReading));
            }
        }
    }

    /// Ends the link at once; what was sent and the socket does not take is lost. LinkLost follows,
    /// as for every end of a link.
    public void drop(LinkId link) {
        Link known = links.get(link);
        if (known != null) {
            PacketBatch last = known.takePackets();
            if (!execute(known, () -> known.deliverAndLose(last))) {
                last.release();
            }
        }
    }

    private static void deliver(Link link, PacketBatch packets) {
        if (!execute(link, () -> link.deliver(packets))) {
            packets.release();
        }
    }

    /// Whether it will be done. If not, the port is closed, and every link was told to be lost.
    private static boolean execute(Link link, Runnable task) {
        try {
            link.loop().execute(task);
            return true;
        } catch (RejectedExecutionException ignored) {
            return false;
        }
    }

    // ---- learners

    /// Opens the port for learners, or closes it and drops the learners that came in through it. If
    /// the port is taken it is tried again until it is free or no longer wanted.
    public void acceptLearners(boolean wanted) {
        accept(wanted ? doorsForLearners : List.of());
    }

    /// The same for observers, where a follower serves them.
    public void acceptObservers(boolean wanted) {
        accept(wanted ? doorsForObservers : List.of());
    }

    /// From now on learners and observers are let in at these addresses, and no longer where they were. Links stay.
    public void listenAt(List<InetSocketAddress> learners, List<InetSocketAddress> observers) {
        List<PeerListener> before = open;
        List<PeerListener> nextForLearners = listeners(learners, doorsForLearners);
        List<PeerListener> nextForObservers = listeners(observers, doorsForObservers);
        if (!before.isEmpty()) {
            open = before.equals(doorsForLearners) ? nextForLearners : nextForObservers;
        }
        doorsForLearners = nextForLearners;
        doorsForObservers = nextForObservers;
        List<PeerListener> after = open;
        before.stream().filter(listener -> !after.contains(listener)).forEach(PeerListener::close);
        after.stream().filter(listener -> !before.contains(listener)).forEach(PeerListener::open);
    }

    private void accept(List<PeerListener> wanted) {
        List<PeerListener> before = open;
        if (wanted.equals(before)) {
            return;
        }
        open = wanted;
        if (!before.isEmpty()) {
            before.forEach(PeerListener::close);
            links.values().stream().filter(Link::isAccepted).forEach(link -> execute(link, link::lose));
        }
        wanted.forEach(PeerListener::open);
    }

    /// The first of the ports on which learners are accepted at this moment.
    public OptionalInt learnersPort() {
        InetSocketAddress address = doorsForLearners.getFirst().openAt();
        return address == null ? OptionalInt.empty() : OptionalInt.of(address.getPort());
    }

    /// From any thread; null if the link is gone.
    public @Nullable LearnerConnection connection(LinkId link) {
        Link known = links.get(link);
        return known == null ? null : known.connection();
    }

    /// How long learners take, also those that are gone.
    public LearnerTimes learnerTimes() {
        return learnerTimes;
    }

    /// Forgets what has passed over `link`. From any thread.
    public void resetTraffic(LinkId link) {
        Link known = links.get(link);
        if (known != null) {
            known.traffic().reset();
        }
    }

    private void admit(SocketChannel channel) {
        Link link = new Link(this, new LinkId(lastAccepted.incrementAndGet()), channel.eventLoop(), false);
        links.put(link.id(), link);
        // Entered first, looked at second: closing the port does it the other way round, so none slips through.
        boolean accepting = !open.isEmpty();
        if (accepting && links.size() <= settings.maxLearners()) {
            link.accepted(channel);
        } else {
            warnings.warn(
                    "Refused a learner at {}: {}",
                    channel.remoteAddress(),
                    accepting ? "too many" : "neither leading nor in step");
            links.remove(link.id());
            var unused = channel.close();
        }
    }

    /// Drops all links and returns when nobody is let in any more.
    @Override
    public void close() {
        accept(List.of());
        links.values().forEach(link -> execute(link, link::lose));
    }

    // ---- for its links

    boolean isReadingPaused() {
        return readingPaused;
    }

    void touched(Link link) {
        touched.add(link);
    }

    void forget(Link link) {
        links.remove(link.id());
    }

    /// Whether a link must go for which so many bytes wait: all together have too many, and it has more than its share.
    /// So one that is slow costs the others nothing. All links belong to one event loop.
    boolean isTooMuch(long bytes) {
        long most = settings.maxOutboundBytes();
        return bytes > most / Math.max(1, links.size())
                && links.values().stream().mapToLong(Link::waitingBytes).sum() > most;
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

    LimitedWarnings warnings() {
        return warnings;
    }

    IncomingSnapshots incomingSnapshots() {
        return incomingSnapshots;
    }

    /// Keeps a snapshot that has broken off, for as long as a leader might resume it.
    void keep(IncomingSnapshots.Transfer transfer) {
        transfer.interrupt();
        if (snapshotExpiry != null) {
            snapshotExpiry.cancel(false);
        }
        snapshotExpiry = loop.schedule(incomingSnapshots::forget, SNAPSHOT_KEPT_MINUTES, TimeUnit.MINUTES);
    }
}
