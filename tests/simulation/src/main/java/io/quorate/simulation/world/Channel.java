package io.quorate.simulation.world;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// One direction of a connection. Messages arrive in order after a delay, unless the channel breaks first.
final class Channel {
    /// Returned instead of a byte count if the receiver is not reading.
    static final long NOT_READING = -1;

    /// The size of the sender's socket buffer, which accepts bytes even if the receiver is not reading.
    private static final long SOCKET_BUFFER_BYTES = 16_000;

    /// Connects the channel to its two endpoints during long transfers.
    interface Endpoints {
        /// Whether the receiving process exists.
        boolean receiverExists();

        /// Whether the receiving process is reading.
        boolean receiverIsReading();

        /// Tells the sender that some of its queued bytes were transmitted.
        void onBytesSent();

        /// Tells the receiver that a part of a message has arrived.
        void onPartReceived();
    }

    private record InFlight(long arrivesAtNanos, Runnable delivery) {}

    /// A message that is queued because the bandwidth is limited.
    private static final class Queued {
        final Runnable delivery;
        long bytesLeft;
        boolean begun;

        Queued(long bytes, Runnable delivery) {
            bytesLeft = bytes;
            this.delivery = delivery;
        }
    }

    private final Scheduler scheduler;
    private final NetworkPath path;
    private final ArrayDeque<Queued> waiting = new ArrayDeque<>();
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    private @Nullable Endpoints ends;
    private long lastArrivalNanos;
    private boolean deliveryScheduled;
    private boolean finished;
    private boolean broken;

    Channel(Scheduler scheduler, NetworkPath path) {
        this.scheduler = scheduler;
        this.path = path;
    }

    void setEndpoints(Endpoints endpoints) {
        ends = endpoints;
    }

    void send(long bytes, Runnable delivery) {
        if (!finished && !broken) {
            add(bytes, delivery);
        }
    }

    /// Closes the channel. `ending` runs at the receiver after all earlier messages have arrived.
    void finish(Runnable ending) {
        if (!finished && !broken) {
            finished = true;
            add(0, ending);
        }
    }

    /// Drops all queued and in-flight messages.
    void breakOff() {
        broken = true;
        waiting.clear();
        inFlight.clear();
    }

    private void add(long bytes, Runnable delivery) {
        BandwidthLimiter pipe = path.pipe();
        if (pipe == null) {
            dispatch(bytes, delivery);
            return;
        }
        waiting.add(new Queued(bytes, delivery));
        if (waiting.size() == 1) {
            pipe.schedule(this);
        }
    }

    private void dispatch(long bytes, Runnable delivery) {
        lastArrivalNanos = Math.max(lastArrivalNanos, scheduler.nowNanos() + path.delayNanos(bytes));
        inFlight.add(new InFlight(lastArrivalNanos, delivery));
        scheduleDelivery();
    }

    // ---- with limited bandwidth

    /// Transmits queued bytes, up to the given limit.
    ///
    /// @return the number of bytes, or {@link #NOT_READING}
    long transmit(long maxBytes) {
        if (ends != null && !ends.receiverExists()) {
            // The bytes are sent but never acknowledged.
            breakOff();
        } else if (ends != null && !ends.receiverIsReading()) {
            return NOT_READING;
        }
        long room = maxBytes;
        for (Queued next : waiting) {
            long some = Math.min(room, next.bytesLeft);
            next.bytesLeft -= some;
            room -= some;
            if (next.bytesLeft > 0) {
                next.begun |= some > 0;
                break;
            }
        }
        return maxBytes - room;
    }

    /// Ends a transmission: schedules the delivery of all messages that are complete.
    void endTransmission() {
        while (!waiting.isEmpty() && waiting.getFirst().bytesLeft == 0) {
            dispatch(0, waiting.removeFirst().delivery);
        }
        if (ends != null && !waiting.isEmpty()) {
            if (waiting.stream().mapToLong(each -> each.bytesLeft).sum() > SOCKET_BUFFER_BYTES) {
                ends.onBytesSent();
            }
            if (waiting.getFirst().begun) {
                dispatch(0, ends::onPartReceived);
            }
        }
    }

    boolean hasMore() {
        return !waiting.isEmpty();
    }

    // ---- delivery

    private void scheduleDelivery() {
        if (!deliveryScheduled && !inFlight.isEmpty()) {
            deliveryScheduled = true;
            scheduler.at(inFlight.getFirst().arrivesAtNanos(), this::arrive);
        }
    }

    private void arrive() {
        deliveryScheduled = false;
        if (path.isCut()) {
            deliveryScheduled = true;
            path.onHeal(this::arrive);
            return;
        }
        while (!inFlight.isEmpty() && inFlight.getFirst().arrivesAtNanos() <= scheduler.nowNanos()) {
            inFlight.removeFirst().delivery().run();
        }
        scheduleDelivery();
    }
}
