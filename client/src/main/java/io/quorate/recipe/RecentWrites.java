package io.quorate.recipe;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The znodes that this client has just written. They exist, and a read would tell little more than the last reply.
final class RecentWrites {
    private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_ZNODES = 1024;

    /// Oldest first.
    private final Map<String, Long> writtenNanos = new LinkedHashMap<>();

    void add(String znode, long nowNanos) {
        writtenNanos.remove(znode);
        writtenNanos.put(znode, nowNanos);
        Iterator<Long> times = writtenNanos.values().iterator();
        while (nowNanos - times.next() > RECENT_NANOS || writtenNanos.size() > MAX_ZNODES) {
            times.remove();
        }
    }

    boolean has(String znode, long nowNanos) {
        Long nanos = writtenNanos.get(znode);
        return nanos != null && nowNanos - nanos <= RECENT_NANOS;
    }
}
