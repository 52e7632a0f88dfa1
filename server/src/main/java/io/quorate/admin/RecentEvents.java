package io.quorate.admin;

import io.quorate.admin.conditions.ConditionJson;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Impasse;
import io.quorate.replica.Status;
import io.quorate.transport.PeerFailures;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Recent election events: role changes, votes, and lost or restored connections to other servers. Each event
/// keeps its values separately, so that the console can translate it. Thread-safe.
public final class RecentEvents {
    private static final int MAX_EVENTS = 200;

    private final Deque<Fields> items = new ArrayDeque<>();
    private final Set<ServerId> known = new HashSet<>();
    private final Set<ServerId> disconnected = new HashSet<>();
    private @Nullable Status last;
    private volatile @Nullable Impasse impasse;
    private volatile PeerFailures electionFailures = PeerFailures.ofElectionPort();
    private volatile PeerFailures quorumFailures = PeerFailures.ofQuorumPort();
    private volatile PeerFailures learnerFailures = PeerFailures.ofQuorumPort();

    private volatile Supplier<Optional<Sentence>> electionRisk = Optional::empty;

    public RecentEvents() {
        add("start", Sentence.of("The server starts."), new Fields());
    }

    /// Called after each batch of the replica. Records an event only if the role has changed.
    public void onStatus(Status now) {
        Status before = last;
        if (before == null
                || before.state() != now.state()
                || before.serving() != now.serving()
                || before.isDedicatedLeader() != now.isDedicatedLeader()
                || before.readOnly() != now.readOnly()
                || !Objects.equals(before.leader(), now.leader())) {
            if (now.isActive()) {
                quorumFailures.clear();
            }
            add(
                    "role",
                    Sentence.of("The server is %s and serves %s.", now.state(), served(now)),
                    new Fields()
                            .with("state", now.state().toString())
                            .with("serving", now.serving())
                            .with("dedicated_leader", now.isDedicatedLeader())
                            .with("read_only", now.readOnly())
                            .with(
                                    "leader",
                                    now.leader() == null ? null : now.leader().value())
                            .with("epoch", now.epoch()));
        }
        last = now;
    }

    private static String served(Status status) {
        if (status.readOnly()) {
            return "reads only";
        }
        return status.serving() ? "clients" : "no clients";
    }

    /// Records a step of an election.
    public void onElectionStep(Sentence sentence) {
        add("election", sentence, new Fields().with(ConditionJson.template(sentence)));
    }

    /// Records the end of a hold of this server's clients.
    public void onHoldEnded(Effect.HoldEnded hold) {
        add(
                "hold",
                Sentence.of(
                        "The server held its clients for %d ms: %d connections continue, %d were closed.",
                        hold.millis(), hold.kept(), hold.closed()),
                new Fields()
                        .with("millis", hold.millis())
                        .with("kept", hold.kept())
                        .with("closed", hold.closed())
                        .with("resent_writes", hold.resentWrites()));
    }

    /// Records a lost connection to another server. Servers that were never connected are ignored, as that is
    /// normal while an ensemble starts.
    public synchronized void onPeerLost(ServerId server) {
        if (known.contains(server) && disconnected.add(server)) {
            add(
                    "lost",
                    Sentence.of("The connection to server %s has ended.", server),
                    new Fields().with("server", server.value()));
        }
    }

    /// Called for each election notification from another server.
    public synchronized void onPeerMessage(ServerId server) {
        known.add(server);
        if (disconnected.remove(server)) {
            add("back", Sentence.of("Server %s is back.", server), new Fields().with("server", server.value()));
        }
    }

    /// Returns the servers that have sent a notification on an election connection that is still open.
    public synchronized List<ServerId> connectedPeers() {
        return known.stream().filter(server -> !disconnected.contains(server)).toList();
    }

    public void showFailuresOf(PeerFailures electionPort, PeerFailures quorumPort, PeerFailures ofLearners) {
        learnerFailures = ofLearners;
        electionFailures = electionPort;
        quorumFailures = quorumPort;
    }

    /// The servers that have not answered lately, and the leaders to which this server could not connect since it
    /// last served.
    public List<PeerFailures.Current> peerFailures() {
        return Stream.concat(electionFailures.current().stream(), quorumFailures.current().stream())
                .toList();
    }

    public void showElectionRisk(Supplier<Optional<Sentence>> source) {
        electionRisk = source;
    }

    /// Why an election could fail here.
    public Optional<Sentence> electionRisk() {
        return electionRisk.get();
    }

    /// A certificate or a login that this server has rejected lately.
    public Optional<Sentence> lastRejection() {
        return electionFailures.lastRejection().or(learnerFailures::lastRejection);
    }

    /// Why the running voters elect no leader; null if no loss of data prevents it.
    public @Nullable Impasse impasse() {
        return impasse;
    }

    public void onImpasse(@Nullable Impasse current) {
        impasse = current;
    }

    private synchronized void add(String kind, Sentence sentence, Fields values) {
        if (items.size() == MAX_EVENTS) {
            items.removeFirst();
        }
        items.add(new Fields()
                .with("time", System.currentTimeMillis())
                .with("kind", kind)
                .with("sentence", sentence)
                .with(values.values()));
    }

    /// Returns the events, oldest first. The caller must not change them.
    public synchronized List<Fields> fields() {
        return List.copyOf(items);
    }
}
