package io.quorate.runtime.monitoring;

import io.quorate.replica.Event;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Passes authorized requests of `quorate rejoin` to the replica, and waits for its replies. Thread-safe.
public final class RejoinRequests {
    private static final int TIMEOUT_SECONDS = 10;

    private final Consumer<Event> inbox;
    private final AtomicReference<@Nullable String> challenge = new AtomicReference<>();

    /// The replica replies to each request, in their order.
    private final Queue<CompletableFuture<Optional<String>>> pending = new ConcurrentLinkedQueue<>();

    RejoinRequests(Consumer<Event> inbox) {
        this.inbox = inbox;
    }

    /// A random text that the next request must have, so that a recorded request cannot be repeated.
    public String challenge() {
        return String.valueOf(challenge.updateAndGet(
                current -> current == null ? UUID.randomUUID().toString() : current));
    }

    /// Whether this is the current challenge, which is then used up.
    public boolean takeChallenge(String sent) {
        String current = challenge();
        return current.equals(sent) && challenge.compareAndSet(current, null);
    }

    /// Blocks until the replica has replied. Returns the reason of a refusal, as a clause.
    public Optional<String> send() {
        var reply = new CompletableFuture<Optional<String>>();
        synchronized (this) {
            pending.add(reply);
            inbox.accept(new Event.RejoinRequested());
        }
        String late = "it has not replied within " + TIMEOUT_SECONDS + " s, and may still obey";
        return reply.completeOnTimeout(Optional.of(late), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /// Called on the replica thread. Does not block.
    void onAnswered(@Nullable String refusal) {
        CompletableFuture<Optional<String>> reply = pending.poll();
        if (reply != null) {
            reply.complete(Optional.ofNullable(refusal));
        }
    }
}
