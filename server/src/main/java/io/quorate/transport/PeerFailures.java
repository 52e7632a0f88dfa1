package io.quorate.transport;

import io.quorate.model.ControlCharacters;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The current failures of one port's connections. Each cause is logged once, until that peer answers again.
/// Thread-safe.
public final class PeerFailures {
    private static final Logger LOG = LoggerFactory.getLogger(PeerFailures.class);

    /// A peer that starts or restarts refuses connections for a moment.
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// ZooKeeper repeats an attempt after at most a minute.
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(70);

    /// Any address can connect.
    private static final int MAX_PEERS = 256;

    /// The failure of a member.
    public record Current(ServerId server, PeerFailure failure, Sentence description) {}

    private record Entry(PeerFailure failure, long sinceNanos, long lastNanos, Set<PeerFailure.Cause> logged) {}

    private final boolean isElectionPort;
    private final LongSupplier clock;
    private final LimitedLog ofAddresses = LimitedLog.ofWarnings(LOG);

    /// By {@link ServerId}, or by the address of a peer that has not identified itself.
    private final LinkedHashMap<Object, Entry> entries = new LinkedHashMap<>();

    PeerFailures(boolean isElectionPort, LongSupplier clock) {
        this.isElectionPort = isElectionPort;
        this.clock = clock;
    }

    public static PeerFailures ofElectionPort() {
        return new PeerFailures(true, System::nanoTime);
    }

    public static PeerFailures ofQuorumPort() {
        return new PeerFailures(false, System::nanoTime);
    }

    /// @param peer its {@link ServerId}, or else its address
    public synchronized void add(Object peer, PeerFailure failure) {
        long nowNanos = clock.getAsLong();
        Entry earlier = entries.remove(peer);
        Entry entry = earlier == null
                ? new Entry(failure, nowNanos, nowNanos, EnumSet.noneOf(PeerFailure.Cause.class))
                : new Entry(
                        hides(failure, earlier) ? earlier.failure() : failure,
                        earlier.sinceNanos(),
                        nowNanos,
                        earlier.logged());
        entries.put(peer, entry);
        if (entries.size() > MAX_PEERS) {
            entries.pollFirstEntry();
        }
        logIfDue(peer, entry);
    }

    /// The replica ends the last dial to a leader midway, which says less than the failure of the one before.
    private boolean hides(PeerFailure failure, Entry earlier) {
        return !isElectionPort
                && failure.cause() == PeerFailure.Cause.CONNECTION
                && earlier.failure().cause() != PeerFailure.Cause.CONNECTION;
    }

    public synchronized void remove(Object peer) {
        entries.remove(peer);
    }

    public synchronized void clear() {
        entries.clear();
    }

    /// Logs the failures that have lasted without another attempt.
    public synchronized void review() {
        entries.forEach(this::logIfDue);
    }

    private void logIfDue(Object peer, Entry entry) {
        PeerFailure failure = entry.failure();
        boolean mayPass = failure.cause() == PeerFailure.Cause.CONNECTION
                && clock.getAsLong() - entry.sinceNanos() < PATIENCE_NANOS;
        if (!mayPass
                && entry.logged().add(failure.cause())
                && (peer instanceof ServerId || ofAddresses.allows(clock.getAsLong()))) {
            LOG.warn("{} {}", ControlCharacters.escape(describe(peer, failure).toString()), failure.advice());
        }
    }

    private Sentence describe(Object peer, PeerFailure failure) {
        if (!(peer instanceof ServerId)) {
            return failure.describe(peer);
        }
        return failure.describe(
                isElectionPort ? Sentence.of("server %s", peer) : Sentence.of("the quorum port of server %s", peer));
    }

    /// In the order of the ids.
    public synchronized List<Current> current() {
        return entries.entrySet().stream()
                .filter(entry -> entry.getKey() instanceof ServerId)
                .map(entry -> new Current(
                        (ServerId) entry.getKey(),
                        entry.getValue().failure(),
                        describe(entry.getKey(), entry.getValue().failure())))
                .sorted(Comparator.comparing(Current::server))
                .toList();
    }

    /// The last certificate or login that this port has rejected lately. Its sender need not be a member.
    public synchronized Optional<Sentence> lastRejection() {
        return entries.reversed().entrySet().stream()
                .filter(entry -> !(entry.getKey() instanceof ServerId)
                        && entry.getValue().failure().cause() != PeerFailure.Cause.CONNECTION
                        && clock.getAsLong() - entry.getValue().lastNanos() < RECENT_NANOS)
                .findFirst()
                .map(entry -> describe(entry.getKey(), entry.getValue().failure()));
    }
}
