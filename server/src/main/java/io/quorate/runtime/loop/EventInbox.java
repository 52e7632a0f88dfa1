package io.quorate.runtime.loop;

import io.quorate.replica.Event;
import io.quorate.transport.Inbox;
import io.quorate.transport.accounts.Batch;
import io.quorate.transport.accounts.RequestScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The replica's event queue.
///
/// Events from peers and from storage are all taken first. A {@link RequestScheduler} chooses those of clients.
///
/// The consumer never blocks here. The first event triggers a wake-up callback, and the consumer then takes
/// events until the inbox is empty.
public final class EventInbox implements Inbox {
    /// Back-pressure: above this many queued events, producers block. A blocked event loop stops reading from
    /// its sockets, which slows down the senders.
    private static final int LIMIT_EVENTS = 16 * 1024;

    /// Producers block only this long, to avoid a deadlock: the consumer waits for an event loop when it opens
    /// or closes a port.
    private static final long MAX_BLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notFull = lock.newCondition();

    private ArrayList<Event> serverEvents = new ArrayList<>();

    private final RequestScheduler clientEvents = new RequestScheduler();
    /// False if each waiting connection is known to have a write next.
    private boolean mayHaveReads;

    private boolean closed;

    private @Nullable Runnable wakeUp;

    /// Whether the consumer was woken up and has not yet found the inbox empty.
    private boolean wakeUpPending;

    /// The consumer's own thread never blocks when it posts, because it would wait for itself.
    private final BooleanSupplier isConsumerThread;

    public EventInbox(BooleanSupplier isConsumerThread) {
        this.isConsumerThread = isConsumerThread;
    }

    /// Sets the callback that wakes an idle consumer when an event arrives. It runs at once if events are
    /// already queued. It runs on the producer's thread, so it must not block.
    void setWakeUp(Runnable callback) {
        lock.lock();
        try {
            wakeUp = callback;
            wakeUpIfIdle();
        } finally {
            lock.unlock();
        }
    }

    private void wakeUpIfIdle() {
        if (wakeUp != null && !wakeUpPending && size() > 0) {
            wakeUpPending = true;
            wakeUp.run();
        }
    }

    /// Posts an event from a socket. May block while the inbox is full.
    @Override
    public void post(Event event) {
        lock.lock();
        try {
            awaitCapacity();
            add(event);
        } finally {
            lock.unlock();
        }
    }

    /// Posts the events of one socket read. Blocks at most once for all of them.
    @Override
    public void post(List<Event> events) {
        lock.lock();
        try {
            awaitCapacity();
            for (Event event : events) {
                add(event);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void postTurn(ArrayDeque<Event.FromClient> events, RequestScheduler.Sender sender, long nowNanos) {
        lock.lock();
        try {
            awaitCapacity();
            if (!closed) {
                clientEvents.add(events, sender, nowNanos);
                mayHaveReads = true;
                wakeUpIfIdle();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void postLast(Event.ClientDisconnected disconnected, Runnable onDrained) {
        lock.lock();
        try {
            if (closed) {
                onDrained.run();
            } else {
                clientEvents.add(disconnected, onDrained, System.nanoTime());
                wakeUpIfIdle();
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitCapacity() {
        try {
            long left = isConsumerThread.getAsBoolean() ? 0 : MAX_BLOCK_NANOS;
            while (size() >= LIMIT_EVENTS && !closed && left > 0) {
                left = notFull.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the threads of a server are never interrupted", e);
        }
    }

    /// Posts without blocking. Storage must use this method, because the replica may be waiting for storage.
    public void postWithoutBlocking(Event event) {
        lock.lock();
        try {
            add(event);
        } finally {
            lock.unlock();
        }
    }

    private int size() {
        return serverEvents.size() + clientEvents.size();
    }

    private void add(Event event) {
        if (closed) {
            return;
        }
        if (event instanceof Event.FromClient fromClient) {
            clientEvents.add(fromClient, null, System.nanoTime());
            mayHaveReads = true;
        } else {
            // SASL results also go here: their connection and its queue may already be gone.
            serverEvents.add(event);
        }
        wakeUpIfIdle();
    }

    /// Takes the next batch.
    ///
    /// @param maxClientEvents the maximum number of client events in the batch; 0 for only pings and reads
    Batch take(int maxClientEvents) {
        lock.lock();
        try {
            ArrayList<Event> taken = serverEvents;
            serverEvents = new ArrayList<>();
            taken.ensureCapacity(taken.size() + Math.min(maxClientEvents, clientEvents.size()));
            Batch batch = new Batch(taken);
            if (maxClientEvents == 0) {
                mayHaveReads = mayHaveReads && clientEvents.takeReadsInto(batch);
            } else if (clientEvents.size() > 0) {
                mayHaveReads = true;
                clientEvents.takeInto(batch, maxClientEvents, System.nanoTime());
            }
            notFull.signalAll();
            return batch;
        } finally {
            lock.unlock();
        }
    }

    /// Whether the consumer must call {@link #take} again. If false, the next event triggers the wake-up callback.
    ///
    /// @param ofClients whether the consumer currently accepts all client events
    boolean hasMore(boolean ofClients) {
        lock.lock();
        try {
            wakeUpPending = !serverEvents.isEmpty() || ((ofClients || mayHaveReads) && clientEvents.size() > 0);
            return wakeUpPending;
        } finally {
            lock.unlock();
        }
    }

    /// Drops all further events. Queued events can still be taken.
    void close() {
        lock.lock();
        try {
            closed = true;
            notFull.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
