package io.quorate.runtime.failover;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The first step of a shutdown: the server keeps serving while a voter without data needs it to
/// get the data. This server's disk may be the next one to be replaced. The step precedes the
/// handover, which would restart the transfer.
public final class RejoinWait {
    private static final Logger LOG = LoggerFactory.getLogger(RejoinWait.class);

    /// How long a voter may take from opening its election port to its first notification.
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(3);

    /// What this server knows at one time.
    ///
    /// @param reports the last report of each server that is connected to the election port
    /// @param withoutHealing the servers that last sent no report, such as ZooKeeper's. After a
    ///     reconfiguration, ZooKeeper closes its election connections and sends nothing on the new ones
    public record View(
            Status status,
            Map<ServerId, PeerReport> reports,
            Set<ServerId> withoutHealing,
            @Nullable Impasse impasse,
            boolean isDiskStalled) {}

    private final ServerId self;
    private final Supplier<View> view;
    private final Duration timeout;

    /// The voters that were without data at some time during the wait.
    private final Set<ServerId> copying = new HashSet<>();

    /// The voters that run, but have sent no notification yet. A server answers `ruok` before it sends one.
    private final Set<ServerId> starting = new HashSet<>();

    private List<ServerId> awaited = List.of();

    public RejoinWait(ServerId self, Supplier<View> view, Duration timeout) {
        this.self = self;
        this.view = view;
        this.timeout = timeout;
    }

    public void await() throws InterruptedException {
        long beganNanos = System.nanoTime();
        findStarting(view.get());
        boolean inTime = Waiting.until(beganNanos + timeout.toNanos(), () -> {
            View now = view.get();
            if (System.nanoTime() - beganNanos >= CONTACT_TIMEOUT.toNanos()) {
                starting.retainAll(now.withoutHealing());
            }
            update(now);
            return awaited.isEmpty();
        });
        if (!inTime) {
            LOG.warn(
                    "After {} ms, the data has not reached {}. Keep this server's data directory. The stop continues,"
                            + " unless stopKeepsQuorum=true is set and the quorum needs this server",
                    timeout.toMillis(),
                    StopVerdict.names(awaited));
        }
    }

    private void findStarting(View now) throws InterruptedException {
        Status status = now.status();
        if (hasDataToGive(now) && !isSpare(status)) {
            List<ServerId> missing = outOfSync(status);
            starting.addAll(RunningVoters.among(status.config().members().values().stream()
                    .filter(member ->
                            missing.contains(member.server()) && !now.reports().containsKey(member.server()))
                    .toList()));
        }
    }

    private void update(View now) {
        Status status = now.status();
        starting.removeAll(now.reports().keySet());
        List<ServerId> missing = outOfSync(status);
        missing.stream().filter(voter -> lacksData(now.reports().get(voter))).forEach(copying::add);
        boolean isNeeded =
                hasDataToGive(now) && (status.state() == ServerState.LEADING || !isSpare(status)) && mayHaveLeader(now);
        List<ServerId> next = missing.stream()
                .filter(voter -> !now.withoutHealing().contains(voter))
                .filter(voter -> isNeeded && (starting.contains(voter) || isCopying(voter, now)))
                .toList();
        if (!awaited.containsAll(next)) {
            LOG.info(
                    "Waiting to stop for up to {} ms, so that {} can get the data",
                    timeout.toMillis(),
                    StopVerdict.names(next));
        }
        awaited = next;
    }

    /// A leader also waits until the voter is in sync, so that it can hand over.
    private boolean isCopying(ServerId voter, View now) {
        PeerReport report = now.reports().get(voter);
        return lacksData(report)
                || (report != null && copying.contains(voter) && now.status().state() == ServerState.LEADING);
    }

    /// An empty server does not know at first that it is rejoining.
    private static boolean lacksData(@Nullable PeerReport report) {
        if (report == null) {
            return false;
        }
        HistorySummary history = report.history();
        return report.rejoining() || (history != null && (!history.votes() || history.epoch() == 0));
    }

    private boolean hasDataToGive(View now) {
        Status status = now.status();
        return status.config().isVoter(self)
                && status.epoch() > 0
                && status.rejoining().reason() == Rejoin.NONE
                && !now.isDiskStalled();
    }

    private boolean isSpare(Status status) {
        return status.config().isQuorum(StopVerdict.without(self, status.inSync()));
    }

    private List<ServerId> outOfSync(Status status) {
        return StopVerdict.without(self, status.config().voterIds()).stream()
                .filter(voter -> !status.inSync().contains(voter))
                .toList();
    }

    /// Whether the running voters can keep or elect a leader: with a quorum that may vote, or by a
    /// roll call of all.
    private boolean mayHaveLeader(View now) {
        Impasse impasse = now.impasse();
        if (impasse != null && impasse.cause() != Impasse.Cause.ABSENT_VOTERS) {
            return false;
        }
        List<ServerId> running = new ArrayList<>(starting);
        running.addAll(now.reports().keySet());
        running.addAll(now.status().inSync());
        running.add(self);
        List<ServerId> voting = running.stream()
                .distinct()
                .filter(voter ->
                        !now.reports().getOrDefault(voter, PeerReport.NONE).rejoining())
                .toList();
        return running.containsAll(now.status().config().voterIds())
                || now.status().config().isQuorum(voting);
    }
}
