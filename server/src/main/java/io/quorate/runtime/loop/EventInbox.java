package io.quorate.runtime.loop;

import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.transport.Inbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The replica's event queue.
///
/// The events of one connection stay in order. Connections are served round-robin, a few events per turn, so a
/// busy client does not delay the others. Events from peers and from storage are all taken first.
///
/// The consumer never blocks here. The first event triggers a wake-up callback, and the consumer then takes
/// events until the inbox is empty.
public final class EventInbox implements Inbox {
    /// Back-pressure: above this many queued events, producers block. A blocked event loop stops reading from
    /// its sockets, which slows down the senders.
    private static final int LIMIT_EVENTS = 16 * 1024;

    /// The events per turn of a connection. The replies of a turn are sent together; with one event per turn,
    /// four pipelined requests would cost four socket writes.
    static final int TURN_EVENTS = 16;

    /// Producers block only this long, to avoid a deadlock: the consumer waits for an event loop when it opens
    /// or closes a port.
    private static final long MAX_BLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition notFull = lock.newCondition();

    private ArrayList<Event> serverEvents = new ArrayList<>();

    /// The queues of the connections that have events. Most are taken over from {@link #postTurn}: the collector
    /// makes it expensive to store each event in a long-lived queue.
    private final Map<ConnectionId, ArrayDeque<Event.FromClient>> connectionQueues = new HashMap<>();

    /// The same queues, in round-robin order.
    private final ArrayDeque<ArrayDeque<Event.FromClient>> readyQueues = new ArrayDeque<>();

    /// Callbacks to run when the last event of a connection has been taken.
    private final Map<ConnectionId, Runnable> afterLast = new HashMap<>();

    private int clientEvents;
    private boolean closed;

    private @Nullable Runnable wakeUp;

    /// Whether the consumer was woken up and has not yet found the inbox empty.
    private boolean wakeUpPending;

    /// The consumer's own thread never blocks when it posts, because it would wait for itself.
    private @Nullable Thread consumer;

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
    public void postTurn(ArrayDeque<Event.FromClient> events) {
        lock.lock();
        try {
            awaitCapacity();
            if (!closed) {
                addTurn(events);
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
                afterLast.put(disconnected.connection(), onDrained);
                add(disconnected);
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitCapacity() {
        try {
            long left = Thread.currentThread().equals(consumer) ? 0 : MAX_BLOCK_NANOS;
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
        return serverEvents.size() + clientEvents;
    }

    private void add(Event event) {
        if (closed) {
            return;
        }
        if (event instanceof Event.FromClient fromClient) {
            ArrayDeque<Event.FromClient> turn = new ArrayDeque<>(1);
            turn.add(fromClient);
            addTurn(turn);
        } else {
            // SASL results also go here: their connection and its queue may already be gone.
            serverEvents.add(event);
        }
        wakeUpIfIdle();
    }

    private void addTurn(ArrayDeque<Event.FromClient> events) {
        clientEvents += events.size();
        ArrayDeque<Event.FromClient> earlier =
                connectionQueues.putIfAbsent(events.element().connection(), events);
        if (earlier == null) {
            readyQueues.add(events);
        } else {
            earlier.addAll(events);
        }
    }

    /// Takes the next batch. Must always be called by the same thread.
    ///
    /// @param maxClientEvents the maximum number of client events in the batch
    List<Event> take(int maxClientEvents) {
        lock.lock();
        try {
            consumer = Thread.currentThread();
            ArrayList<Event> taken = serverEvents;
            serverEvents = new ArrayList<>();
            int max = taken.size() + Math.min(maxClientEvents, clientEvents);
            taken.ensureCapacity(max);
            while (taken.size() < max) {
                takeTurn(taken, Math.min(TURN_EVENTS, max - taken.size()));
            }
            notFull.signalAll();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    private void takeTurn(List<Event> taken, int max) {
        ArrayDeque<Event.FromClient> queue = readyQueues.remove();
        Event.FromClient last;
        int count = 0;
        do {
            last = queue.remove();
            taken.add(last);
            count++;
        } while (count < max && !queue.isEmpty());
        clientEvents -= count;
        if (!queue.isEmpty()) {
            readyQueues.add(queue);
            return;
        }
        connectionQueues.remove(last.connection());
        Runnable after = last instanceof Event.ClientDisconnected ? afterLast.remove(last.connection()) : null;
        if (after != null) {
            after.run();
        }
    }

    /// Whether the consumer must call {@link #take} again. If false, the next event triggers the wake-up callback.
    ///
    /// @param ofClients whether the consumer currently accepts client events
    boolean hasMore(boolean ofClients) {
        lock.lock();
        try {
            wakeUpPending = !serverEvents.isEmpty() || (ofClients && clientEvents > 0);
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
