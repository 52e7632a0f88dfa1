package io.quorate.runtime.failover;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import io.quorate.transport.clients.ClientListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The steps of a shutdown that need the replica and the other servers: {@link #handOver}, and then
/// {@link #answerRequests}. Each wait ends as soon as it cannot succeed, so that a whole ensemble stops without delay.
public final class GracefulStop {
    private static final Logger LOG = LoggerFactory.getLogger(GracefulStop.class);

    private final ServerId self;
    private final Supplier<Status> status;
    private final Supplier<Collection<ServerId>> connectedPeers;
    private final LeaderChanges leaderChanges;
    private final ClientListener clients;
    private final Duration handOverTimeout;
    private final Duration replyTimeout;

    /// A server hands over only once. Otherwise two stopping servers could pass the leadership back and forth.
    private boolean hasHandedOver;

    /// @param connectedPeers supplies the servers that are connected to the election port. The connection of a server
    ///     that stops or crashes closes immediately
    public GracefulStop(
            ServerId self,
            Supplier<Status> status,
            Supplier<Collection<ServerId>> connectedPeers,
            LeaderChanges leaderChanges,
            ClientListener clients,
            Duration handOverTimeout,
            Duration replyTimeout) {
        this.self = self;
        this.status = status;
        this.connectedPeers = connectedPeers;
        this.leaderChanges = leaderChanges;
        this.clients = clients;
        this.handOverTimeout = handOverTimeout;
        this.replyTimeout = replyTimeout;
    }

    /// If this server leads, passes the leadership on, and waits until the ensemble no longer needs this server. If no
    /// quorum remains without it, a successor would be of no use.
    public void handOver() throws InterruptedException {
        if (hasHandedOver) {
            return;
        }
        long deadlineNanos = System.nanoTime() + handOverTimeout.toNanos();
        boolean inTime = Waiting.until(deadlineNanos, () -> !isBecomingLeader(status.get()));
        Status before = status.get();
        if (inTime && before.state() == ServerState.LEADING && isQuorumWithoutSelf(before, before.inSync())) {
            hasHandedOver = true;
            CompletableFuture<String> refusal = leaderChanges.request(null);
            inTime = Waiting.until(deadlineNanos, () -> refusal.isDone() || isHandOverDone(before, status.get()));
        }
        if (!inTime) {
            hasHandedOver = true;
            LOG.warn("Stopping although the handover is not complete after {} ms", handOverTimeout.toMillis());
        }
    }

    /// A new leader can hand over only when its followers are synchronized.
    private boolean isBecomingLeader(Status now) {
        boolean awaitsFollowers = !LeaderChanges.isEstablished(now)
                || (now.learners().pending() > 0 && !isQuorumWithoutSelf(now, now.inSync()));
        return now.state() == ServerState.LEADING && awaitsFollowers && isQuorumWithoutSelf(now, connectedPeers.get());
    }

    private boolean isHandOverDone(Status before, Status now) {
        if (now.state() == ServerState.LEADING && now.epoch() == before.epoch()) {
            return false;
        }
        Collection<ServerId> connected = connectedPeers.get();
        ServerId successor = now.leader();
        boolean isSuccessorLost = successor != null && !connected.contains(successor);
        return isSuccessorLost
                || !isQuorumWithoutSelf(now, connected)
                || (LeaderChanges.isInEpochAfter(before, now) && isQuorumWithoutSelf(now, now.inSync()));
    }

    private boolean isQuorumWithoutSelf(Status now, Collection<ServerId> servers) {
        return now.config().isQuorum(StopVerdict.without(self, servers));
    }

    /// Stops reading requests, and waits for the replies to those that were read.
    public void answerRequests() throws InterruptedException {
        clients.stopReading();
        long deadlineNanos = System.nanoTime() + replyTimeout.toNanos();
        if (!Waiting.until(deadlineNanos, () -> clients.requestsInFlight() == 0 || !canAnswer(status.get()))) {
            LOG.info(
                    "Stopping although {} requests are unanswered after {} ms",
                    clients.requestsInFlight(),
                    replyTimeout.toMillis());
        }
        // A leader that stops at the same time may have chosen this server as its successor meanwhile.
        handOver();
    }

    /// Whether the server has a quorum, or can still get one.
    private boolean canAnswer(Status now) {
        if (now.serving() && now.state() != ServerState.LEADING) {
            return true;
        }
        List<ServerId> available = new ArrayList<>(connectedPeers.get());
        available.addAll(now.inSync());
        available.add(self);
        return now.config().isQuorum(available);
    }
}
