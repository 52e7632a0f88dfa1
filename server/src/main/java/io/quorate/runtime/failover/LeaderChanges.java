package io.quorate.runtime.failover;

import io.quorate.model.ServerId;
import io.quorate.replica.Event;
import io.quorate.replica.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Asks the replica for another leader, and waits for the result. Thread-safe.
public final class LeaderChanges {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The result of a request. A reason is a clause without a final period.
    public sealed interface Outcome {}

    /// The wanted server leads.
    ///
    /// @param previous the leader before the request; the wanted server if nothing had to change
    public record Changed(ServerId previous) implements Outcome {}

    /// The wanted server does not lead.
    public record Refused(String reason) implements Outcome {}

    /// This server does not know the leader.
    public record Unknown(String reason) implements Outcome {}

    private final Supplier<Status> status;
    private final Consumer<Event> inbox;

    /// Only the replica thread replaces it.
    private volatile CompletableFuture<String> nextRefusal = new CompletableFuture<>();

    /// A refusal does not name its request, so only one request runs at a time.
    private final Lock lock = new ReentrantLock();

    /// @param status supplies the status that the replica published last
    public LeaderChanges(Supplier<Status> status, Consumer<Event> inbox) {
        this.status = status;
        this.inbox = inbox;
    }

    /// Returns when this server works with `wanted` as its leader, and after ten seconds at the latest.
    public Outcome changeTo(ServerId wanted) throws InterruptedException {
        if (!lock.tryLock()) {
            return new Refused("another change of leader is in progress");
        }
        try {
            return change(wanted);
        } finally {
            lock.unlock();
        }
    }

    private Outcome change(ServerId wanted) throws InterruptedException {
        Status before = status.get();
        ServerId previous = before.leader();
        if (before.standalone()) {
            return new Refused("this server is standalone");
        }
        if (!isEstablished(before)) {
            return new Unknown("this server has no leader");
        }
        if (previous == null) {
            return new Refused("this observer is not connected to the leader; send the request to a voter");
        }
        if (previous.equals(wanted)) {
            return new Changed(previous);
        }
        CompletableFuture<String> refusal = request(wanted);
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        if (!Waiting.until(deadlineNanos, () -> refusal.isDone() || isInEpochAfter(before, status.get()))) {
            return new Unknown("no new leader was established within " + TIMEOUT.toSeconds() + " s");
        }
        if (refusal.isDone()) {
            return new Refused(refusal.join());
        }
        ServerId leader = status.get().leader();
        if (leader == null) {
            return new Unknown("the former leader has stepped down, but this server does not know the new one");
        }
        return leader.equals(wanted) ? new Changed(previous) : new Refused("server " + leader + " was elected instead");
    }

    /// Requests a handover without waiting.
    ///
    /// @param successor null for the most up-to-date follower
    /// @return completes with the reason if the request is refused
    CompletableFuture<String> request(@Nullable ServerId successor) {
        CompletableFuture<String> refusal = nextRefusal;
        inbox.accept(new Event.HandOverRequested(successor));
        return refusal;
    }

    /// Called on the replica thread. Does not block.
    public void onRefused(String reason) {
        CompletableFuture<String> refusal = nextRefusal;
        nextRefusal = new CompletableFuture<>();
        refusal.complete(reason);
    }

    /// Whether the server is the leader of an established epoch, or synchronized with it. Unlike
    /// {@link Status#serving}, this includes a leader with `leaderServes=no`.
    public static boolean isEstablished(Status status) {
        return status.phase().equals("broadcast") && !status.holding();
    }

    static boolean isInEpochAfter(Status before, Status now) {
        return now.epoch() > before.epoch() && isEstablished(now);
    }
}
