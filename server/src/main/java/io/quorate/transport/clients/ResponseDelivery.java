package io.quorate.transport.clients;

import io.netty.channel.EventLoop;
import io.quorate.transport.EventLoops;
import io.quorate.transport.clients.statistics.CloseReason;
import io.quorate.transport.clients.statistics.LoopTraffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Delivers the replica's messages to the connections of one event loop.
///
/// It runs at most once per loop iteration. Tasks take priority over sockets, so a chain of deliveries would
/// keep requests from being read. Batches that arrive in between are delivered together.
final class ResponseDelivery {
    private final FrameWriter writer = new FrameWriter();
    private final LoopTraffic traffic = new LoopTraffic();
    private final AtomicLong deliveredNanos = new AtomicLong();
    private final RequestBatch requestBatch;
    private final LoopQueue<List<ResponseBatch>> queue;

    /// The batches for the next {@link #handOver}. Owned by the replica thread.
    private List<ResponseBatch> outgoing = new ArrayList<>();

    /// @param inFlight the number of unanswered requests of all clients
    ResponseDelivery(EventLoop loop, AtomicInteger inFlight) {
        this.requestBatch = new RequestBatch(inFlight);
        queue = new LoopQueue<>(
                task -> EventLoops.execute(loop, task),
                task -> EventLoops.executeNextIteration(loop, task),
                this::deliver);
    }

    FrameWriter writer() {
        return writer;
    }

    LoopTraffic traffic() {
        return traffic;
    }

    /// When the last batch was delivered. Thread-safe.
    long deliveredNanos() {
        return deliveredNanos.get();
    }

    RequestBatch requestBatch() {
        return requestBatch;
    }

    /// Called by the replica thread.
    void add(ResponseBatch batch) {
        outgoing.add(batch);
    }

    /// Passes the added batches, if any, to the event loop. Called by the replica thread.
    void handOver() {
        if (outgoing.isEmpty()) {
            return;
        }
        queue.add(outgoing);
        outgoing = new ArrayList<>();
    }

    private void deliver(Queue<List<ResponseBatch>> batches) {
        List<ClientConnection> recipients = new ArrayList<>();
        for (List<ResponseBatch> batch = batches.poll(); batch != null; batch = batches.poll()) {
            // Read the clock for each batch: a newer batch may answer requests that arrived after the last reading.
            long now = System.nanoTime();
            deliveredNanos.setRelease(now);
            for (ResponseBatch delivered : batch) {
                try {
                    delivered.connection().accept(delivered, now);
                    recipients.add(delivered.connection());
                } catch (RuntimeException | OutOfMemoryError e) {
                    // Later messages must not follow a gap, and the other connections must still get theirs.
                    delivered.connection().close(CloseReason.FAILURE, e.toString());
                }
            }
        }
        // A connection with several batches writes them all in its first call.
        for (ClientConnection recipient : recipients) {
            recipient.proceed();
        }
        writer.endBatch();
    }
}
