package io.quorate.simulation.world;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// One direction of a connection: what is sent arrives in order, later, unless the channel breaks before.
final class Channel {
    /// Instead of a number of bytes: the far end does not read.
    static final long UNREAD = -1;

    /// What the system at the near end takes at once, whether the far end reads or not.
    private static final long TAKEN_BYTES = 16_000;

    /// Who looks at a connection while long things are under way.
    interface Ends {
        /// Whether there is a process at the far end.
        boolean isThere();

        /// Whether it takes anything in.
        boolean isRead();

        /// The far end has made room for some of what waited at the near end.
        void taken();

        /// A part of something has come in at the far end.
        void begun();
    }

    private record Parcel(long arrivesAtNanos, Runnable delivery) {}

    /// What has not been sent yet, where the way is narrow.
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

    /// Nothing more is sent; `ending` happens at the far end after all that was.
    void finish(Runnable ending) {
        if (!finished && !broken) {
            finished = true;
            add(0, ending);
        }
    }

    /// What is under way is lost.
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

    // ---- on a narrow way

    /// Puts up to `most` bytes on the way.
    ///
    /// @return how many, or {@link #UNREAD}
    long load(long most) {
        if (ends != null && !ends.isThere()) {
            // Sent and never confirmed.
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

    /// They have passed: what is complete arrives soon.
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

    // ----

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
