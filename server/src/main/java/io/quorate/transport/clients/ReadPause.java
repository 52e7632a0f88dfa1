package io.quorate.transport.clients;

import io.netty.channel.EventLoop;
import io.quorate.transport.EventLoops;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Paces a connection whose client exceeds an operator's limit. Owned by the connection's event loop.
///
/// The socket is still read meanwhile. That is the only way to tell a live client from the backlog of a dead one.
final class ReadPause {
    /// For this long after a pause, requests are read one by one. Otherwise all buffered requests would be read before
    /// the replica can ask for the next pause.
    private static final long SINGLE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /// The socket is read ahead for this long after a pause, so that the end of a backlog is recognized too.
    private static final long READ_AHEAD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_AHEAD_BYTES = 1 << 20;
    static final long TOTAL_AHEAD_BYTES = 8L * MAX_AHEAD_BYTES;

    private final AtomicLong freeBytes;
    private final EventLoop loop;
    private final Runnable resume;
    private long untilNanos;
    private long wakeAtNanos = Long.MAX_VALUE;

    private int aheadBytes;
    private boolean mayHaveNewInput = true;

    /// @param freeBytes how much all connections together may still read ahead
    ReadPause(EventLoop loop, AtomicLong freeBytes, Runnable resume) {
        this.freeBytes = freeBytes;
        this.loop = loop;
        this.resume = resume;
    }

    void until(long nanos) {
        untilNanos = nanos;
    }

    /// Whether the next request may be read. If not, the connection is resumed when that changes.
    boolean allows(int outstanding) {
        long dueNanos = untilNanos + (outstanding > 0 ? SINGLE_NANOS : 0);
        long leftNanos = dueNanos - System.nanoTime();
        if (leftNanos > 0 && dueNanos < wakeAtNanos) {
            wakeAtNanos = dueNanos;
            EventLoops.schedule(loop, leftNanos, () -> {
                if (wakeAtNanos == dueNanos) {
                    wakeAtNanos = Long.MAX_VALUE;
                    resume.run();
                }
            });
        }
        return leftNanos <= 0;
    }

    /// Records how much input waits, and returns whether to read more.
    boolean readAhead(int waitingBytes) {
        long free = freeBytes.addAndGet((long) aheadBytes - waitingBytes);
        aheadBytes = waitingBytes;
        boolean reads = isRecent() && waitingBytes < MAX_AHEAD_BYTES && free > 0;
        mayHaveNewInput |= !reads;
        return reads;
    }

    private boolean isRecent() {
        return System.nanoTime() - untilNanos < READ_AHEAD_NANOS;
    }

    void onInput() {
        mayHaveNewInput = true;
    }

    /// Call for each request. Returns whether nothing has arrived since the previous one.
    boolean takeBacklog() {
        boolean isBacklog = !mayHaveNewInput && isRecent();
        mayHaveNewInput = false;
        return isBacklog;
    }
}
