package io.quorate.recipe;

import io.quorate.protocol.client.Response;
import java.util.LinkedHashSet;
import java.util.Set;

/// Limits the reads that all mirrors of a client have in flight. Replies come in order, so a
/// heartbeat waits for all of them, and each can have a megabyte. The window grows while replies
/// are fast, and mirrors take turns.
final class ReadWindow {
    private static final int FIRST_READS = 4;
    private static final int MAX_READS = 128;

    /// If so little is slow, the cause is latency, and fewer reads would not help.
    private static final int SMALL_WINDOW_BYTES = 64 * 1024;

    private final Set<Mirror<?>> waiting = new LinkedHashSet<>();
    private int size = FIRST_READS;
    private int inFlight;

    /// Calls {@link Mirror#readNext}, now or later, until that has nothing to read.
    void enqueue(Mirror<?> mirror) {
        waiting.add(mirror);
        while (inFlight < size && !waiting.isEmpty()) {
            Mirror<?> next = waiting.iterator().next();
            waiting.remove(next);
            if (next.readNext()) {
                inFlight++;
                waiting.add(next);
            }
        }
        if (inFlight == 0) {
            // The next znodes may be much larger.
            size = FIRST_READS;
        }
    }

    void onReply(Mirror<?> mirror, Reply reply, boolean wasFast) {
        byte[] data = reply.body() instanceof Response.Data found ? found.data() : null;
        boolean isSmall = data == null || data.length <= SMALL_WINDOW_BYTES / size;
        inFlight--;
        size = wasFast || isSmall ? Math.min(MAX_READS, size + 1) : Math.max(1, size / 2);
        enqueue(mirror);
    }
}
