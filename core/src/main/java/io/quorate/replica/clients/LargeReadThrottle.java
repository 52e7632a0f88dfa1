package io.quorate.replica.clients;

import io.quorate.model.OpCode;
import io.quorate.operation.ResponseMemory;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ResponseSize;
import io.quorate.replica.Event;
import io.quorate.replica.history.History;
import io.quorate.tree.LastList;
import io.quorate.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Back-pressure for large reads: defers requests that may have large responses while too many large responses
/// are still unsent. Later requests of the same client are deferred too, to preserve the session's order.
final class LargeReadThrottle {
    /// The interval at which deferred requests are retried.
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// Smaller responses do not count towards the memory limit.
    private static final long LARGE_RESPONSE_BYTES = 1 << 20;

    /// Reads that are queued behind a write run when it commits, whatever memory is left then. So the longer the queue
    /// is, the fewer znodes a read may return if it joins the queue. This limits the product of the two.
    private static final long MAX_QUEUED_ZNODES = 32_000;

    private final ResponseMemory memory;
    private final History history;
    private final ConnectedClients clients;

    /// The deferred requests of each client. Clients are served round-robin, in the order of this map.
    private final Map<ConnectedClient, ArrayDeque<Event.ClientRequest>> deferred = new LinkedHashMap<>();

    LargeReadThrottle(ResponseMemory memory, History history, ConnectedClients clients) {
        this.history = history;
        this.memory = memory;
        this.clients = clients;
    }

    /// Queues the request if it must wait, and returns whether it did. Pings are never deferred, because clients
    /// use them to detect a dead server.
    boolean deferIfNeeded(ConnectedClient client, Event.ClientRequest received) {
        boolean isBehindOthers = !deferred.isEmpty() && deferred.containsKey(client);
        if (isBehindOthers ? received.request().op() == OpCode.PING : !mustWait(client, received.request())) {
            return false;
        }
        deferred.computeIfAbsent(client, ignored -> new ArrayDeque<>()).add(received);
        return true;
    }

    private boolean mustWait(ConnectedClient client, Request request) {
        return switch (request.op()) {
            case MULTI_READ, FILTERED_LIST, LIST_WITH_STATS_AND_DATA, LIST_RECURSIVE ->
                !memory.isThere() || overfillsQueue(client, request);
            case GET_CHILDREN, GET_CHILDREN2 ->
                (!memory.isThere() && maxZnodes(request) >= LastList.MIN_CHILDREN) || overfillsQueue(client, request);
            default -> false;
        };
    }

    private boolean overfillsQueue(ConnectedClient client, Request read) {
        return !client.queue().isEmpty() && client.queue().size() * maxZnodes(read) > MAX_QUEUED_ZNODES;
    }

    /// The number of znodes that the read would return now, at most.
    private long maxZnodes(Request read) {
        return switch (read) {
            case Request.Multi multi ->
                multi.operations().stream().mapToLong(this::maxZnodes).sum();
            case Request.ListRecursive list ->
                Math.min(Integer.toUnsignedLong(list.limit()), history.tree().znodeCount());
            case Request.FilteredList list -> childCount(list.path());
            default ->
                read.op() == OpCode.GET_CHILDREN || read.op() == OpCode.GET_CHILDREN2 ? childCount(read.path()) : 1;
        };
    }

    private int childCount(@Nullable String path) {
        Znode parent = path == null ? null : history.tree().find(path);
        return parent == null ? 0 : parent.childCount();
    }

    /// Passes deferred requests to `handler`, client by client, as long as response memory is available.
    void releaseDeferred(BiConsumer<ConnectedClient, Event.ClientRequest> handler) {
        List<ConnectedClient> waiting = deferred.isEmpty() ? List.of() : new ArrayList<>(deferred.keySet());
        for (ConnectedClient client : waiting) {
            ArrayDeque<Event.ClientRequest> requests = deferred.remove(client);
            while (requests != null && !requests.isEmpty() && clients.isConnected(client)) {
                if (mustWait(client, requests.element().request())) {
                    deferred.put(client, requests);
                    break;
                }
                handler.accept(client, requests.remove());
            }
        }
    }

    void remove(ConnectedClient client) {
        deferred.remove(client);
    }

    void clear() {
        deferred.clear();
    }

    /// Counts a large response towards the memory limit.
    void onResponse(Response response) {
        long bytes = ResponseSize.of(response);
        if (bytes >= LARGE_RESPONSE_BYTES) {
            memory.taken(bytes - ResponseSize.ofTreeValues(response));
        }
    }

    /// When to retry the deferred requests; `Long.MAX_VALUE` if there are none.
    long wakeAtNanos(long nowNanos) {
        return deferred.isEmpty() ? Long.MAX_VALUE : nowNanos + RETRY_NANOS;
    }
}
