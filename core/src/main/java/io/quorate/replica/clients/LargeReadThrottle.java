package io.quorate.replica.clients;

import io.quorate.model.OpCode;
import io.quorate.operation.ResponseMemory;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ResponseSize;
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
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// Smaller responses do not count towards the memory limit.
    private static final long LARGE_RESPONSE_BYTES = 1 << 20;

    private final ResponseMemory memory;

    /// The deferred requests of each client. Clients are served round-robin, in the order of this map.
    private final Map<Client, ArrayDeque<DeferredRequest>> deferred = new LinkedHashMap<>();

    record DeferredRequest(int xid, Request request) {}

    /// Processes a request that is no longer deferred.
    interface Handler {
        /// @return whether the client is still connected
        boolean handle(Client client, DeferredRequest request);
    }

    LargeReadThrottle(ResponseMemory memory) {
        this.memory = memory;
    }

    /// Queues the request if it must wait, and returns whether it did. Pings are never deferred, because clients
    /// use them to detect a dead server.
    boolean deferIfNeeded(Client client, int xid, Request request) {
        ArrayDeque<DeferredRequest> queue = deferred.isEmpty() ? null : deferred.get(client);
        if (queue == null ? !lacksMemory(request) : request.op() == OpCode.PING) {
            return false;
        }
        if (queue == null) {
            queue = new ArrayDeque<>();
            deferred.put(client, queue);
        }
        queue.add(new DeferredRequest(xid, request));
        return true;
    }

    private boolean lacksMemory(Request request) {
        return switch (request.op()) {
            case MULTI_READ, FILTERED_LIST, LIST_WITH_STATS_AND_DATA, LIST_RECURSIVE -> !memory.isThere();
            default -> false;
        };
    }

    /// Passes deferred requests to `handler`, client by client, as long as response memory is available.
    void releaseDeferred(Handler handler) {
        List<Client> clients = deferred.isEmpty() ? List.of() : new ArrayList<>(deferred.keySet());
        for (Client client : clients) {
            ArrayDeque<DeferredRequest> requests = deferred.remove(client);
            boolean connected = true;
            while (connected
                    && requests != null
                    && !requests.isEmpty()
                    && !lacksMemory(requests.element().request())) {
                connected = handler.handle(client, requests.remove());
            }
            if (connected && requests != null && !requests.isEmpty()) {
                deferred.put(client, requests);
            }
        }
    }

    void remove(Client client) {
        deferred.remove(client);
    }

    void clear() {
        deferred.clear();
    }

    /// Counts a large response towards the memory limit.
    void onResponse(Response response) {
        long bytes = ResponseSize.of(response);
        if (bytes >= LARGE_RESPONSE_BYTES) {
            memory.taken(bytes);
        }
    }

    /// When to retry the deferred requests; `Long.MAX_VALUE` if there are none.
    long wakeAtNanos(long nowNanos) {
        return deferred.isEmpty() ? Long.MAX_VALUE : nowNanos + RETRY_NANOS;
    }
}
