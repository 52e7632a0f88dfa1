package io.quorate.transport.election;

import io.quorate.model.ControlCharacters;
import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.transport.PeerFailure;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds out in advance whether this server could open the connections of an election, by opening them. Open
/// connections outlast a certificate, a KDC and a firewall's rules. Runs on the port's event loop.
final class ElectionTrials {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionTrials.class);

    /// After a success. A failed trial is repeated at the next tick.
    private static final int TICKS_BETWEEN_TRIALS = 6;

    private static final class Target {
        int ticksLeft;
        boolean isRunning;
        boolean hasFailed;

        /// Null until the second failure in a row: the voter may just be restarting.
        @Nullable
        PeerFailure failure;
    }

    private final ElectionPort port;
    private final Map<ServerId, Target> targets = new TreeMap<>();
    private volatile @Nullable Sentence risk;

    ElectionTrials(ElectionPort port) {
        this.port = port;
    }

    /// Why the trials of a voter fail; empty if none do. Thread-safe.
    Optional<Sentence> risk() {
        return Optional.ofNullable(risk);
    }

    /// @param voters those that could be elected now, with their election addresses
    void onTick(Map<ServerId, List<InetSocketAddress>> voters) {
        targets.keySet().retainAll(voters.keySet());
        voters.forEach((voter, addresses) -> {
            Target target = targets.computeIfAbsent(voter, _ -> new Target());
            if (!target.isRunning && --target.ticksLeft <= 0) {
                target.isRunning = true;
                port.startTrial(voter, addresses, failure -> onResult(target, failure));
            }
        });
        review();
    }

    private void onResult(Target target, @Nullable PeerFailure failure) {
        target.isRunning = false;
        target.ticksLeft = failure == null ? TICKS_BETWEEN_TRIALS : 0;
        target.failure = target.hasFailed ? failure : null;
        target.hasFailed = failure != null;
        review();
    }

    private void review() {
        Sentence before = risk;
        Sentence next = targets.entrySet().stream()
                .flatMap(entry -> Optional.ofNullable(entry.getValue().failure).stream()
                        .map(failure -> failure.describe(Sentence.of("server %s", entry.getKey()))))
                .findFirst()
                .orElse(null);
        risk = next;
        if (before == null && next != null) {
            LOG.warn(
                    "This server could not connect to a new leader. {} Repair that before you stop a server",
                    ControlCharacters.escape(next.toString()));
        }
        if ((before == null) != (next == null)) {
            port.announcePatience();
        }
    }
}
