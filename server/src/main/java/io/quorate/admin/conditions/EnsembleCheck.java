package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import io.quorate.transport.PeerFailure;
import io.quorate.transport.PeerFailures;
import io.quorate.transport.quorum.LearnerConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Whether this server serves clients, and whether the other servers keep up.
///
/// @param connectedPeers the servers with an open election connection
public record EnsembleCheck(
        ServerId self,
        Supplier<Status> statuses,
        Supplier<List<ServerId>> connectedPeers,
        Supplier<List<PeerFailures.Current>> failures,
        Supplier<Optional<Sentence>> rejection,
        Supplier<@Nullable Impasse> impasses,
        Supplier<List<LearnerConnection>> observers,
        boolean hasOracle)
        implements ConditionCheck {
    /// Observers acknowledge nothing, so only the data that wait for them show their lag.
    private static final long MAX_QUEUED_BYTES = 1 << 20;

    @Override
    public List<Condition> evaluate() {
        Status status = statuses.get();
        if (!status.isActive()) {
            return List.of(notServing(status));
        }
        if (status.standalone()) {
            return List.of();
        }
        List<Condition> found = new ArrayList<>();
        if (lacksSpareVoter(status)) {
            found.add(noSpareVoter(status));
        }
        List<ServerId> missing = new ArrayList<>();
        List<ServerId> lagging = new ArrayList<>();
        List<ServerId> connected = reachedPeers();
        for (ServerId voter : votersOutOfSync(status)) {
            if (!connected.contains(voter) && !voter.equals(self)) {
                missing.add(voter);
            } else if (!status.rejoining().servers().contains(voter)) {
                lagging.add(voter);
            }
        }
        observers.get().stream()
                .filter(observer -> observer.queuedBytes() > MAX_QUEUED_BYTES && status.observes(observer.server()))
                .forEach(observer -> lagging.add(observer.server()));
        if (!missing.isEmpty()) {
            found.add(missing(missing));
        }
        if (!lagging.isEmpty()) {
            found.add(lagging(lagging));
        }
        return List.copyOf(found);
    }

    /// The connection to a dead machine stays open for long.
    private List<ServerId> reachedPeers() {
        List<ServerId> reached = new ArrayList<>(connectedPeers.get());
        failures.get().forEach(failed -> reached.remove(failed.server()));
        return reached;
    }

    /// Adds to the advice why these servers cannot be reached. The description stays the same while attempts fail
    /// in different ways.
    private Sentence withCauses(List<ServerId> servers, Sentence advice) {
        List<PeerFailures.Current> found = failures.get().stream()
                .filter(failed -> servers.contains(failed.server()))
                .toList();
        return Stream.of(
                        found.stream().map(PeerFailures.Current::description),
                        rejection.get().stream(),
                        found.stream()
                                .map(PeerFailures.Current::failure)
                                .filter(failure -> failure.cause() != PeerFailure.Cause.CONNECTION)
                                .map(PeerFailure::advice)
                                .distinct(),
                        Stream.of(advice))
                .flatMap(sentences -> sentences)
                .reduce((first, second) -> Sentence.of("%s %s", first, second))
                .orElseThrow();
    }

    private Condition notServing(Status status) {
        if (status.memory().excessiveBytes() > 0) {
            return ConditionKind.NOT_SERVING.with(
                    Sentence.of("This server serves no clients: its heap is too small."),
                    Sentence.of("Raise ZK_SERVER_HEAP, or delete znodes. The server tries again by itself."));
        }
        if (status.standalone() || status.state() != ServerState.LOOKING) {
            return ConditionKind.NOT_SERVING.with(
                    Sentence.of("This server serves no clients: it is still synchronizing."),
                    withCauses(
                            status.config().voterIds(),
                            Sentence.of(
                                    "Wait. If it starts over again and again, read its log. Compare the server.N lines of all servers, and raise initLimit.")));
        }
        List<ServerId> connected = reachedPeers();
        List<ServerId> reached = status.config().voterIds().stream()
                .filter(voter -> voter.equals(self) || connected.contains(voter))
                .toList();
        Sentence voters = Sentence.of("%s of %s voters can be reached", reached.size(), status.voters());
        return ConditionKind.NOT_SERVING.with(
                status.readOnly()
                        ? Sentence.of("This server has no leader, so clients can only read: %s.", voters)
                        : Sentence.of("This server has no leader and serves no clients: %s.", voters),
                adviceWithoutLeader(status, reached));
    }

    private Sentence adviceWithoutLeader(Status status, List<ServerId> reached) {
        Impasse impasse = impasses.get();
        if (impasse != null) {
            return ImpasseAdvice.of(impasse);
        }
        if (status.rejoining().lacksQuorum() && !mayBeNew(status)) {
            return Sentence.of(
                    "Too many voters are empty or rejoining. Start all voters. If data is lost, see docs/troubleshooting.md#the-majority-is-lost.");
        }
        if (status.rejoining().reason() == Rejoin.SUPERSEDED) {
            return Sentence.of(
                    "This server has given up its history. Start the other voters, and do not recover: this server joins when they have a leader that lists it as a voter.");
        }
        List<ServerId> withData = reached.stream()
                .filter(voter -> !status.rejoining().servers().contains(voter))
                .toList();
        Sentence advice = status.config().isQuorum(withData)
                ? Sentence.of(
                        "Read this server's log: it says what the server waits for. Check that the quorum ports can be reached, and that all servers have the same server.N lines.")
                : Sentence.of(
                        "Start the missing servers. If they run, wait a moment, and then check the network. If they cannot return, see docs/troubleshooting.md#the-majority-is-lost.");
        return withCauses(status.config().voterIds(), advice);
    }

    /// Whether this server may be one of several new ones that wait for their first election.
    public static boolean mayBeNew(Status status) {
        Rejoin reason = status.rejoining().reason();
        return status.state() == ServerState.LOOKING
                && status.epoch() == 0
                && (reason == Rejoin.EMPTY || reason == Rejoin.NONE);
    }

    /// With an oracle, one of two voters can go on alone.
    private boolean lacksSpareVoter(Status status) {
        List<ServerId> inSync = status.inSync();
        if (hasOracle && status.voters() == 2 && inSync.size() == 2) {
            return false;
        }
        return inSync.stream()
                .anyMatch(lost -> !status.config()
                        .isQuorum(inSync.stream()
                                .filter(voter -> !voter.equals(lost))
                                .toList()));
    }

    private static Condition noSpareVoter(Status status) {
        if (status.inSync().size() == status.voters()) {
            return ConditionKind.NO_SPARE_VOTER.with(
                    Sentence.of(
                            "The ensemble has no spare voter: with the voters %s, one failure can stop it.",
                            Amounts.list(status.inSync())),
                    status.config().members().size() < 3
                            ? Sentence.of("Run three or five voters.")
                            : Sentence.of(
                                    "Let at least three servers vote, with equal weights. After a recovery, complete the steps in docs/troubleshooting.md#the-majority-is-lost."));
        }
        return ConditionKind.NO_SPARE_VOTER.with(
                Sentence.of(
                        "The ensemble has no spare voter: only %s of %s voters are in sync.",
                        status.inSync().size(), status.voters()),
                Sentence.of("Bring the other voters back. Until then, do not stop or restart a server."));
    }

    /// Empty if the leader does not report who is in sync.
    public static List<ServerId> votersOutOfSync(Status status) {
        return status.config().voterIds().stream()
                .filter(voter -> !status.inSync().isEmpty() && !status.inSync().contains(voter))
                .toList();
    }

    private Condition missing(List<ServerId> servers) {
        return ConditionKind.VOTER_MISSING.with(
                servers.size() == 1
                        ? Sentence.of("Server %s is down or unreachable.", servers.getFirst())
                        : Sentence.of("Servers %s are down or unreachable.", Amounts.list(servers)),
                withCauses(
                        servers,
                        Sentence.of(
                                "Start what is down, or check the network. Replace a server that is lost for good.")));
    }

    private Condition lagging(List<ServerId> servers) {
        return ConditionKind.SERVER_LAGGING.with(
                servers.size() == 1
                        ? Sentence.of("Server %s does not keep up with the writes.", servers.getFirst())
                        : Sentence.of("Servers %s do not keep up with the writes.", Amounts.list(servers)),
                withCauses(servers, Sentence.of("Check the disk, the network and the pauses of the JVM there.")));
    }
}
