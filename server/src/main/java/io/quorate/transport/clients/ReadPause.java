package io.quorate.transport.clients;

import io.netty.channel.EventLoop;
import io.quorate.transport.EventLoops;
import java.util.concurrent.TimeUnit;

/// Paces a connection whose client exceeds an operator's limit. Owned by the connection's event loop.
final class ReadPause {
    /// For this long after a pause, requests are read one by one. Otherwise all buffered requests would be read before
    /// the replica can ask for the next pause.
    private static final long SINGLE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final EventLoop loop;
    private final Runnable resume;
    private long untilNanos;
    private long wakeAtNanos = Long.MAX_VALUE;

    ReadPause(EventLoop loop, Runnable resume) {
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
}
