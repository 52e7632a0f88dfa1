package io.quorate.transport.clients;

import java.util.ArrayList;
import java.util.Collection;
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

    private final List<ResponseDelivery> deliveries;
    private List<ClientConnection> recipients = new ArrayList<>();

    private long wakeAtNanos = Long.MAX_VALUE;

    /// @param deliveries one for each event loop
    ResponseDispatcher(Collection<ResponseDelivery> deliveries) {
        this.deliveries = List.copyOf(deliveries);
    }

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
                connection.delivery().add(connection.takeBatch());
            }
        }
        recipients = waiting;
        for (ResponseDelivery delivery : deliveries) {
            delivery.handOver();
        }
    }

    /// When {@link #send} must be called again; `Long.MAX_VALUE` if nothing is delayed.
    long wakeAtNanos() {
        return wakeAtNanos;
    }
}
