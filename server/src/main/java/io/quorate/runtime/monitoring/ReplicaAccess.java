package io.quorate.runtime.monitoring;

import io.quorate.replica.Event;
import io.quorate.replica.roles.Replica;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Access to the replica from other threads, for admin commands.
public interface ReplicaAccess {
    /// Posts an event without blocking.
    void post(Event event);

    /// Runs `query` between two batches and waits for its result. Returns null if the replica has stopped. Must not be
    /// called on the replica thread.
    <T> @Nullable T ask(Function<Replica, T> query);
}
