package io.quorate.simulation.world;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// One direction of a connection. Messages arrive in order after a delay, unless the channel breaks first.
final class Channel {
    /// Returned instead of a byte count if the receiver is not reading.
    static final long UNREAD = -1;

    /// The size of the sender's socket buffer, which accepts bytes even if the receiver is not reading.
    private static final long TAKEN_BYTES = 16_000;

    /// Connects the channel to its two endpoints during long transfers.
    interface Ends {
        /// Whether the receiving process exists.
        boolean isThere();

        /// Whether the receiving process is reading.
        boolean isRead();

        /// Tells the sender that some of its queued bytes were transmitted.
        void taken();

        /// Tells the receiver that a part of a message has arrived.
        void begun();
    }

    private record Parcel(long arrivesAtNanos, Runnable delivery) {}

    /// A message that is queued because the bandwidth is limited.
    private static final class Waiting {
        final Runnable delivery;
        long bytesLeft;
        boolean begun;

        Waiting(long bytes, Runnable delivery) {
            bytesLeft = bytes;
            this.delivery = delivery;
        }
    }

    private final Timeline timeline;
    private final Path path;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final ArrayDeque<Parcel> underWay = new ArrayDeque<>();
    private @Nullable Ends ends;
    private long lastArrivalNanos;
    private boolean awaited;
    private boolean finished;
    private boolean broken;

    Channel(Timeline timeline, Path path) {
        this.timeline = timeline;
        this.path = path;
    }

    void watchedBy(Ends watching) {
        ends = watching;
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
        underWay.clear();
    }

    private void add(long bytes, Runnable delivery) {
        Pipe pipe = path.pipe();
        if (pipe == null) {
            dispatch(bytes, delivery);
            return;
        }
        waiting.add(new Waiting(bytes, delivery));
        if (waiting.size() == 1) {
            pipe.enter(this);
        }
    }

    private void dispatch(long bytes, Runnable delivery) {
        lastArrivalNanos = Math.max(lastArrivalNanos, timeline.nowNanos() + path.delayNanos(bytes));
        underWay.add(new Parcel(lastArrivalNanos, delivery));
        await();
    }

    // ---- with limited bandwidth

    /// Transmits queued bytes, up to the given limit.
    ///
    /// @return the number of bytes, or {@link #UNREAD}
    long load(long most) {
        if (ends != null && !ends.isThere()) {
            // The bytes are sent but never acknowledged.
            breakOff();
        } else if (ends != null && !ends.isRead()) {
            return UNREAD;
        }
        long room = most;
        for (Waiting next : waiting) {
            long some = Math.min(room, next.bytesLeft);
            next.bytesLeft -= some;
            room -= some;
            if (next.bytesLeft > 0) {
                next.begun |= some > 0;
                break;
            }
        }
        return most - room;
    }

    /// Ends a transmission: schedules the delivery of all messages that are complete.
    void unload() {
        while (!waiting.isEmpty() && waiting.getFirst().bytesLeft == 0) {
            dispatch(0, waiting.removeFirst().delivery);
        }
        if (ends != null && !waiting.isEmpty()) {
            if (waiting.stream().mapToLong(each -> each.bytesLeft).sum() > TAKEN_BYTES) {
                ends.taken();
            }
            if (waiting.getFirst().begun) {
                dispatch(0, ends::begun);
            }
        }
    }

    boolean hasMore() {
        return !waiting.isEmpty();
    }

    // ---- delivery

    private void await() {
        if (!awaited && !underWay.isEmpty()) {
            awaited = true;
            timeline.at(underWay.getFirst().arrivesAtNanos(), this::arrive);
        }
    }

    private void arrive() {
        awaited = false;
        if (path.isCut()) {
            awaited = true;
            path.onHeal(this::arrive);
            return;
        }
        while (!underWay.isEmpty() && underWay.getFirst().arrivesAtNanos() <= timeline.nowNanos()) {
            underWay.removeFirst().delivery().run();
        }
        await();
    }
}
