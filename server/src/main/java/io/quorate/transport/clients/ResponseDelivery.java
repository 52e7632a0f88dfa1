package io.quorate.transport.clients;

import io.netty.channel.EventLoop;
import io.quorate.transport.EventLoops;
import io.quorate.transport.clients.statistics.LoopTraffic;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/// Delivers the replica's messages to the connections of one event loop.
///
/// It runs at most once per loop iteration. Tasks take priority over sockets, so a chain of deliveries would
/// keep requests from being read. Batches that arrive in between are delivered together.
final class ResponseDelivery {
    private final EventLoop loop;
    private final FrameWriter writer = new FrameWriter();
    private final LoopTraffic traffic = new LoopTraffic();
    private final RequestBatch requestBatch = new RequestBatch();
    private final Queue<List<ResponseBatch>> batches = new ConcurrentLinkedQueue<>();

    /// Whether a delivery is scheduled on the loop.
    private final AtomicBoolean scheduled = new AtomicBoolean();

    ResponseDelivery(EventLoop loop) {
        this.loop = loop;
    }

    FrameWriter writer() {
        return writer;
    }

    LoopTraffic traffic() {
        return traffic;
    }

    RequestBatch requestBatch() {
        return requestBatch;
    }

    /// Hands over the messages of one flush. Called by the replica thread.
    void add(List<ResponseBatch> batch) {
        batches.add(batch);
        if (scheduled.compareAndSet(false, true)) {
            EventLoops.execute(loop, this::deliver);
        }
    }

    private void deliver() {
        try {
            deliverBatches();
        } finally {
            // Even if one connection has failed, the others on this loop must get the next batch.
            scheduled.set(false);
            if (!batches.isEmpty() && scheduled.compareAndSet(false, true)) {
                EventLoops.executeNextIteration(loop, this::deliver);
            }
        }
    }

    private void deliverBatches() {
        Set<ClientConnection> recipients = new LinkedHashSet<>();
        for (List<ResponseBatch> batch = batches.poll(); batch != null; batch = batches.poll()) {
            // Read the clock for each batch: a newer batch may answer requests that arrived after the last reading.
            long now = System.nanoTime();
            for (ResponseBatch delivered : batch) {
                delivered.connection().accept(delivered, now);
                recipients.add(delivered.connection());
            }
        }
        recipients.forEach(ClientConnection::proceed);
        writer.endBatch();
    }
}
