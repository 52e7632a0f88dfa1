package io.quorate.runtime.loop;

import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Tracks whether more than one client is active. With only one, an inline flush delays no other. Not thread-safe.
final class ActiveClients {
    /// A client that has sent no request for this long counts as inactive.
    private static final long ACTIVE_WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private @Nullable ConnectionId last;
    private long changedNanos;

    void record(List<Event> events, long nowNanos) {
        for (Event event : events) {
            if (event instanceof Event.ClientRequest request
                    && !request.connection().equals(last)) {
                last = request.connection();
                changedNanos = nowNanos;
            }
        }
    }

    /// Whether at most one client has sent requests recently.
    boolean hasAtMostOne(long nowNanos) {
        return last == null || nowNanos - changedNanos > ACTIVE_WINDOW_NANOS;
    }
}
