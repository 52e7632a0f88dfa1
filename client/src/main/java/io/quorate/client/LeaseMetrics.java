package io.quorate.client;

import io.quorate.recipe.LeaseCounts;
import io.quorate.recipe.Recipes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.Map;

/// The figures of all locks, semaphores and elections of a coordinator at one moment. Totals count from its start.
public final class LeaseMetrics {
    private final int held;
    private final int waiting;
    private final long acquired;
    private final Duration totalWait;
    private final Duration longestCurrentWait;
    private final Map<Lease.Loss, Long> lost = new EnumMap<>(Lease.Loss.class);

    LeaseMetrics(Recipes recipes) {
        LeaseCounts counts = recipes.leases();
        held = counts.held();
        acquired = counts.granted();
        totalWait = Duration.of(counts.waitedMicros(), ChronoUnit.MICROS);
        counts.ended().forEach((end, count) -> Lease.lossOf(end).ifPresent(loss -> lost.put(loss, count)));
        waiting = recipes.waiters();
        longestCurrentWait = Duration.ofNanos(recipes.longestWaitNanos());
    }

    /// The leases that are valid now.
    public int held() {
        return held;
    }

    /// The callers that wait for a lease now, including candidates.
    public int waiting() {
        return waiting;
    }

    /// The number of leases so far.
    public long acquired() {
        return acquired;
    }

    /// How long their callers have waited for them, in sum.
    public Duration totalWait() {
        return totalWait;
    }

    /// How long the oldest waiter has waited; zero if there is none.
    public Duration longestCurrentWait() {
        return longestCurrentWait;
    }

    /// The number of leases that were lost for this reason.
    public long lost(Lease.Loss reason) {
        return lost.getOrDefault(reason, 0L);
    }

    @Override
    public String toString() {
        return held + " held, " + waiting + " waiting, " + acquired + " acquired in " + totalWait + ", lost " + lost;
    }
}
