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

/// Where the replica's events gather.
///
/// What one connection says stays in its order; connections take turns of a few events, so that
/// whoever says much waits behind its own words and not in front of others'. What peers and the
/// storage say has no such turns: all of it is taken at once, before the clients'.
///
/// Nobody waits here for events: a bell rings with the first one, and the taker takes until nothing is left.
public final class EventInbox implements Inbox {
    /// Events that may wait. Whoever brings more waits as well: an event loop that waits does not read from its
    /// sockets, and so the pressure goes back to where it comes from.
    private static final int LIMIT_EVENTS = 16 * 1024;

    /// Events of one turn. The answers of a turn leave together: with one at a time, a client that
    /// has asked four things at once would cost four writes.
    static final int TURN_EVENTS = 8;

    /// Not for ever: the taker waits for an event loop when it opens or closes a port.
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition emptied = lock.newCondition();

    private List<Event> others = new ArrayList<>();

    /// What each connection has said: from its first event until its last, {@link Event.ClientGone}, has been taken.
    private final Map<ConnectionId, PendingQueue<Event>> lines = new HashMap<>();

    /// Lines that are not empty, in the order of their turns.
    private final ArrayDeque<PendingQueue<Event>> turns = new ArrayDeque<>();

    /// What is to be done when the last event of a connection has been taken.
    private final Map<ConnectionId, Runnable> afterLast = new HashMap<>();

    private int clientEvents;
    private boolean closed;

    private @Nullable Runnable bell;

    /// Whether the bell has rung and the taker has not yet seen that nothing is left.
    private boolean rung;

    /// What comes from the taker's own thread never waits: it could only wait for itself.
    private @Nullable Thread taker;

    /// From now on `newBell` is rung when events are there for a taker who has seen that there were
    /// none; at once, if there are some already. Rung by whoever brings the event, so it must not
    /// block.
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

    /// From the sockets.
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

    /// Those of one read: they wait for room together.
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

    /// From storage, for which the replica may have to wait: it must never wait itself.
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
            // Also what has been negotiated: the connection may be gone, and its line with it.
            others.add(event);
        }
        ringOnce();
    }

    /// Takes what is next; always called by the same thread.
    ///
    /// @param mostOfClients how many events of clients are taken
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

    /// Whether the taker has to come again by itself; if not, the bell will ring.
    boolean hasMore() {
        return hasMore(true);
    }

    /// @param ofClients whether the taker wants events of clients at present
    boolean hasMore(boolean ofClients) {
        lock.lock();
        try {
            rung = !others.isEmpty() || (ofClients && clientEvents > 0);
            return rung;
        } finally {
            lock.unlock();
        }
    }

    /// Takes in nothing more. What is inside can still be taken.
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
