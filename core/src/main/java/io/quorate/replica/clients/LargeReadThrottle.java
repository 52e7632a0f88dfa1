package io.quorate.replica.clients;

import io.quorate.model.OpCode;
import io.quorate.operation.ResponseMemory;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.Weight;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Back-pressure for large reads: defers requests that may have large responses while too many large responses
/// are still unsent. Later requests of the same client are deferred too, to preserve the session's order.
final class LargeReadThrottle {
    /// The interval at which deferred requests are retried.
    private static final long ROOM_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// Smaller responses do not count towards the memory limit.
    private static final long LARGE_ANSWER_BYTES = 1 << 20;

    private final ResponseMemory room;

    /// The deferred requests of each client. Clients are served round-robin, in the order of this map.
    private final Map<Client, ArrayDeque<Asked>> waiting = new LinkedHashMap<>();

    record Asked(int xid, Request request) {}

    /// Processes a request that is no longer deferred.
    interface Hearer {
        /// @return whether the client is still connected
        boolean hear(Client client, Asked asked);
    }

    LargeReadThrottle(ResponseMemory room) {
        this.room = room;
    }

    /// Queues the request if it must wait, and returns whether it did. Pings are never deferred, because clients
    /// use them to detect a dead server.
    boolean concerns(Client client, int xid, Request request) {
        ArrayDeque<Asked> before = waiting.get(client);
        if (request.op() == OpCode.PING || (before == null && !lacksRoom(request))) {
            return false;
        }
        if (before == null) {
            before = new ArrayDeque<>();
            waiting.put(client, before);
        }
        before.add(new Asked(xid, request));
        return true;
    }

    private boolean lacksRoom(Request request) {
        return switch (request.op()) {
            case MULTI_READ, FILTERED_LIST, LIST_WITH_STATS_AND_DATA, LIST_RECURSIVE -> !room.isThere();
            default -> false;
        };
    }

    /// Passes deferred requests to `handler`, client by client, as long as response memory is available.
    void end(Hearer hearer) {
        List<Client> turns = waiting.isEmpty() ? List.of() : new ArrayList<>(waiting.keySet());
        for (Client client : turns) {
            ArrayDeque<Asked> asked = waiting.remove(client);
            boolean here = true;
            while (here
                    && asked != null
                    && !asked.isEmpty()
                    && !lacksRoom(asked.element().request())) {
                here = hearer.hear(client, asked.remove());
            }
            if (here && asked != null && !asked.isEmpty()) {
                waiting.put(client, asked);
            }
        }
    }

    void forget(Client client) {
        waiting.remove(client);
    }

    void forgetAll() {
        waiting.clear();
    }

    /// Counts a large response towards the memory limit.
    void answered(Response response) {
        long bytes = Weight.of(response);
        if (bytes >= LARGE_ANSWER_BYTES) {
            room.taken(bytes);
        }
    }

    /// When to retry the deferred requests; `Long.MAX_VALUE` if there are none.
    long wakeAtNanos(long nowNanos) {
        return waiting.isEmpty() ? Long.MAX_VALUE : nowNanos + ROOM_NANOS;
    }
}
