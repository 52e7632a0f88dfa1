package io.quorate.backup;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import io.quorate.transport.Inbox;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Events of the connection that are not written yet. When it is full it blocks the event loop, which serves only this
/// connection, and so slows the leader down.
final class ReceivedEvents implements Inbox, AutoCloseable {
    private static final int MAX_BYTES = 16 << 20;
    private static final int EVENT_BYTES = 128;

    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(MAX_BYTES);
    private volatile boolean closed;

    @Override
    public void post(Event event) {
        if (!closed) {
            room.acquireUninterruptibly(weigh(event));
            events.add(event);
        }
    }

    /// Null after the timeout.
    @Nullable
    Event next(long timeoutMillis) throws InterruptedException {
        Event next = events.poll(timeoutMillis, TimeUnit.MILLISECONDS);
        if (next != null) {
            room.release(weigh(next));
        }
        return next;
    }

    boolean isEmpty() {
        return events.isEmpty();
    }

    private static int weigh(Event event) {
        int txnBytes = switch (event) {
            case Event.FromLeader(var ignored, PeerMessage.Proposal(LoggedTxn txn)) -> txn.encoded().length;
            case Event.FromLeader(var ignored, PeerMessage.Inform(LoggedTxn txn)) -> txn.encoded().length;
            default -> 0;
        };
        return Math.min(txnBytes, MAX_BYTES - EVENT_BYTES) + EVENT_BYTES;
    }

    /// Releases the event loop and drops further events.
    @Override
    public void close() {
        closed = true;
        room.release(MAX_BYTES);
    }
}
