package io.quorate.runtime.loop;

import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.replica.PendingQueue;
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
    static final int TURN_EVENTS = 8;

    /// Producers block only this long, to avoid a deadlock: the consumer waits for an event loop when it opens
    /// or closes a port.
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition emptied = lock.newCondition();

    private List<Event> others = new ArrayList<>();

    /// The queue of each connection. It exists until the last event, {@link Event.ClientGone}, has been taken.
    private final Map<ConnectionId, PendingQueue<Event>> lines = new HashMap<>();

    /// The non-empty connection queues, in round-robin order.
    private final ArrayDeque<PendingQueue<Event>> turns = new ArrayDeque<>();

    /// Callbacks to run when the last event of a connection has been taken.
    private final Map<ConnectionId, Runnable> afterLast = new HashMap<>();

    private int clientEvents;
    private boolean closed;

    private @Nullable Runnable bell;

    /// Whether the consumer was woken up and has not yet found the inbox empty.
    private boolean rung;

    /// The consumer's own thread never blocks when it posts, because it would wait for itself.
    private @Nullable Thread taker;

    /// Sets the callback that wakes an idle consumer when an event arrives. It runs at once if events are
    /// already queued. It runs on the producer's thread, so it must not block.
    void ring(Runnable newBell) {
        lock.lock();
        try {
            bell = newBell;
            ringOnce();
        } finally {
            lock.unlock();
        }
    }

    private void ringOnce() {
        if (bell != null && !rung && waiting() > 0) {
            rung = true;
            bell.run();
        }
    }

    /// Posts an event from a socket. May block while the inbox is full.
    @Override
    public void post(Event event) {
        lock.lock();
        try {
            awaitRoom();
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
            awaitRoom();
            for (Event event : events) {
                add(event);
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void postLast(Event.ClientGone gone, Runnable taken) {
        lock.lock();
        try {
            if (closed) {
                taken.run();
            } else {
                afterLast.put(gone.connection(), taken);
                add(gone);
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitRoom() {
        try {
            long left = Thread.currentThread().equals(taker) ? 0 : PATIENCE_NANOS;
            while (waiting() >= LIMIT_EVENTS && !closed && left > 0) {
                left = emptied.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the threads of a server are never interrupted", e);
        }
    }

    /// Posts without blocking. Storage must use this method, because the replica may be waiting for storage.
    public void postAtOnce(Event event) {
        lock.lock();
        try {
            add(event);
        } finally {
            lock.unlock();
        }
    }

    private int waiting() {
        return others.size() + clientEvents;
    }

    private void add(Event event) {
        if (closed) {
            return;
        }
        if (event instanceof Event.FromClient said) {
            PendingQueue<Event> line = lines.computeIfAbsent(said.connection(), ignored -> new PendingQueue<>());
            if (line.isEmpty()) {
                turns.add(line);
            }
            line.add(event);
            clientEvents++;
        } else {
            // SASL results also go here: their connection and its queue may already be gone.
            others.add(event);
        }
        ringOnce();
    }

    /// Takes the next batch. Must always be called by the same thread.
    ///
    /// @param mostOfClients the maximum number of client events in the batch
    List<Event> take(int mostOfClients) {
        lock.lock();
        try {
            taker = Thread.currentThread();
            List<Event> taken = others;
            others = new ArrayList<>();
            int most = taken.size() + mostOfClients;
            while (taken.size() < most && clientEvents > 0) {
                takeTurn(taken, Math.min(TURN_EVENTS, most - taken.size()));
            }
            emptied.signalAll();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    private void takeTurn(List<Event> taken, int most) {
        PendingQueue<Event> line = turns.remove();
        for (int i = 0; i < most && !line.isEmpty(); i++) {
            taken.add(line.remove());
            clientEvents--;
        }
        if (!line.isEmpty()) {
            turns.add(line);
        } else if (taken.getLast() instanceof Event.ClientGone(ConnectionId connection)) {
            lines.remove(connection);
            Runnable after = afterLast.remove(connection);
            if (after != null) {
                after.run();
            }
        }
    }

    /// Whether the consumer must call {@link #take} again. If false, the next event triggers the wake-up callback.
    boolean hasMore() {
        return hasMore(true);
    }

    /// @param ofClients whether the consumer currently accepts client events
    boolean hasMore(boolean ofClients) {
        lock.lock();
        try {
            rung = !others.isEmpty() || (ofClients && clientEvents > 0);
            return rung;
        } finally {
            lock.unlock();
        }
    }

    /// Drops all further events. Queued events can still be taken.
    void close() {
        lock.lock();
        try {
            closed = true;
            emptied.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
