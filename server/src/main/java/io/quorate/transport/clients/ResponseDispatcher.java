package io.quorate.transport.clients;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Holds messages for clients until they are handed to the event loops. Owned by the replica thread.
///
/// A socket write costs as much as several requests. So under load, replies are delayed briefly if the
/// connection has more pending, and are then sent together.
final class ResponseDispatcher {
    /// With fewer requests in flight, nothing is delayed: there is time for one write per reply.
    static final int MANY_REQUESTS = 200;

    /// Small compared with the latency at that load.
    private static final long MAX_DELAY_NANOS = TimeUnit.MICROSECONDS.toNanos(300);

    private List<ClientConnection> recipients = new ArrayList<>();

    /// The batches that the current call sends, by event loop.
    private final IdentityHashMap<ResponseDelivery, List<ResponseBatch>> batches = new IdentityHashMap<>();

    private long wakeAtNanos = Long.MAX_VALUE;

    /// Registers a connection that has started a new batch.
    void add(ClientConnection connection) {
        recipients.add(connection);
    }

    /// Sends the batches that are not to be delayed.
    ///
    /// @param requests the number of requests in flight from all clients
    void send(int requests, long nowNanos) {
        wakeAtNanos = Long.MAX_VALUE;
        if (recipients.isEmpty()) {
            return;
        }
        List<ClientConnection> waiting = new ArrayList<>();
        for (ClientConnection connection : recipients) {
            ResponseBatch batch = connection.openBatch();
            long dueAtNanos = batch.openedNanos() + MAX_DELAY_NANOS;
            if (requests >= MANY_REQUESTS && dueAtNanos > nowNanos && connection.expectsMoreRepliesThan(batch)) {
                waiting.add(connection);
                wakeAtNanos = Math.min(wakeAtNanos, dueAtNanos);
            } else {
                batches.computeIfAbsent(connection.delivery(), ignored -> new ArrayList<>())
                        .add(connection.takeBatch());
            }
        }
        recipients = waiting;
        batches.forEach(ResponseDelivery::add);
        batches.clear();
    }

    /// When {@link #send} must be called again; `Long.MAX_VALUE` if nothing is delayed.
    long wakeAtNanos() {
        return wakeAtNanos;
    }
}
