package io.quorate.recipe;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Counts the leases of one client through their life: granted, ended, and left by a holder that has stopped.
public final class LeaseCounts {
    private final Map<Contender.End, Long> ended = new EnumMap<>(Contender.End.class);
    private long granted;
    private long waitedMicros;
    private int held;
    private int open;
    private CompletableFuture<Void> allLeft = CompletableFuture.completedFuture(null);

    LeaseCounts() {}

    public int held() {
        return held;
    }

    public long granted() {
        return granted;
    }

    /// In nanoseconds, a thousand waiters would overflow this within four months.
    public long waitedMicros() {
        return waitedMicros;
    }

    public Map<Contender.End, Long> ended() {
        return Map.copyOf(ended);
    }

    CompletableFuture<Void> allLeft() {
        return allLeft;
    }

    void onGranted(long waitedNanos) {
        granted++;
        held++;
        waitedMicros += waitedNanos / 1000;
        if (open++ == 0) {
            allLeft = new CompletableFuture<>();
        }
    }

    void onEnded(Contender.End reason) {
        held--;
        ended.merge(reason, 1L, Long::sum);
    }

    void onLeft() {
        if (--open == 0) {
            allLeft.complete(null);
        }
    }
}
