package io.quorate.transport.accounts;

import io.quorate.metrics.ClientLoad;
import io.quorate.model.OpCode;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.replica.fairness.FairQueue;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The clients' events that wait for the replica. Clients get equal shares of its time, whatever their requests cost
/// and however many connections they have. The events of one connection stay in order. Not thread-safe.
public final class RequestScheduler {
    /// The most events per turn of a connection. The replies of a turn are sent together; with one event per turn,
    /// four pipelined requests would cost four socket writes.
    public static final int TURN_EVENTS = 64;

    /// The expected duration of a batch. New requests wait until it ends.
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// A connection that has events.
    static final class Connection {
        /// Taken over from the event loop: the collector makes it expensive to store each event in a long-lived queue.
        private final ArrayDeque<Event.FromClient> events;

        private final ConnectionId id;
        private ClientAccount account;
        private final long maxDelayNanos;
        private long waitingSinceNanos;
        private @Nullable Runnable onDrained;

        private Connection(ArrayDeque<Event.FromClient> events, Sender sender, long nowNanos) {
            this.events = events;
            id = events.element().connection();
            account = sender.account;
            maxDelayNanos = FairQueue.maxDelayNanos(sender.timeoutMillis);
            waitingSinceNanos = nowNanos;
        }
    }

    /// @param timeoutMillis of the connection's session
    public record Sender(ClientAccount account, int timeoutMillis) {}

    private final Map<ConnectionId, Connection> connections = new HashMap<>();
    private final FairQueue<Connection> turns = new FairQueue<>();
    private final Sender unknown = new Sender(new ClientAccount(ClientLoad.OTHERS), Integer.MAX_VALUE);
    private int size;

    public int size() {
        return size;
    }

    /// @param events at least one, all of the same connection; the queue is kept
    public void add(ArrayDeque<Event.FromClient> events, Sender sender, long nowNanos) {
        append(events, sender, nowNanos).account = sender.account;
    }

    /// @param onDrained runs when the event has been taken
    public void add(Event.FromClient event, @Nullable Runnable onDrained, long nowNanos) {
        ArrayDeque<Event.FromClient> events = new ArrayDeque<>(1);
        events.add(event);
        append(events, unknown, nowNanos).onDrained = onDrained;
    }

    private Connection append(ArrayDeque<Event.FromClient> events, Sender sender, long nowNanos) {
        size += events.size();
        Connection connection = new Connection(events, sender, nowNanos);
        Connection earlier = connections.putIfAbsent(connection.id, connection);
        if (earlier != null) {
            earlier.events.addAll(events);
            return earlier;
        }
        turns.add(connection.account.share, connection);
        return connection;
    }

    /// Adds about a millisecond of work to `batch`, and as much again for connections that have waited too long.
    public void takeInto(Batch batch, int maxEvents, long nowNanos) {
        int keep = Math.max(0, size - maxEvents);
        for (long left = BATCH_NANOS; left > 0 && size > keep; ) {
            Connection next = turns.remove();
            long cost = takeTurn(next, batch, size - keep, left);
            turns.charge(next.account.share, cost);
            endTurn(next, nowNanos);
            left -= cost;
        }
        // These turns are not charged, or the client's debt would grow for as long as the overload lasts.
        for (long left = BATCH_NANOS; left > 0 && size > 0 && maxEvents > 0; ) {
            Connection late = turns.pollIf(each -> nowNanos - each.waitingSinceNanos > each.maxDelayNanos);
            if (late == null) {
                return;
            }
            left -= takeTurn(late, batch, 1, left);
            endTurn(late, nowNanos);
        }
    }

    /// Adds the next request of each connection if it is no write, and returns whether there was any. Pings and reads
    /// do not need the disk. A connection keeps its place in the queue, even without events.
    public boolean takeReadsInto(Batch batch) {
        int before = size;
        for (Connection connection : connections.values()) {
            if (connection.events.peek() instanceof Event.ClientRequest next
                    && next.request().op().kind() != OpCode.Kind.WRITE) {
                batch.add(connection.account, connection.events, 1);
                size--;
            }
        }
        return size < before;
    }

    /// Returns the expected cost.
    private long takeTurn(Connection connection, Batch batch, int maxEvents, long maxNanos) {
        long each = connection.account.nanosPerEvent();
        int count =
                Math.min(Math.clamp(maxNanos / each, 1, Math.min(TURN_EVENTS, maxEvents)), connection.events.size());
        if (count == connection.events.size()) {
            connections.remove(connection.id);
        }
        batch.add(connection.account, connection.events, count);
        size -= count;
        return count * each;
    }

    private void endTurn(Connection connection, long nowNanos) {
        if (!connection.events.isEmpty()) {
            connection.waitingSinceNanos = nowNanos;
            turns.add(connection.account.share, connection);
        } else if (connection.onDrained != null) {
            connection.onDrained.run();
        }
    }
}
