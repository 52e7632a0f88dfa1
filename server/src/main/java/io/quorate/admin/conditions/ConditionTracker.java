package io.quorate.admin.conditions;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// The current conditions of a server. It delays their begin and end as their kinds demand, so that they do not
/// flap. Thread-safe; it never waits for the disk, the replica or the log.
public final class ConditionTracker {
    private final LongSupplier nanoClock;
    private final LongSupplier wallClock;
    private final List<ConditionCheck> checks = new ArrayList<>();
    private final Map<ConditionKind, Cause> causes = new EnumMap<>(ConditionKind.class);

    /// @param latest with the values of `lastNanos`
    private record Cause(Condition latest, long firstNanos, long lastNanos) {}

    /// @param wallClock in Unix milliseconds
    public ConditionTracker(LongSupplier nanoClock, LongSupplier wallClock) {
        this.nanoClock = nanoClock;
        this.wallClock = wallClock;
    }

    public synchronized void add(ConditionCheck check) {
        checks.add(check);
    }

    /// Whether the last evaluation has found anything, even if its condition has not begun yet.
    public synchronized boolean hasCauses() {
        return !causes.isEmpty();
    }

    /// Evaluates the checks and returns the conditions, the most severe first. The delays rely on a call about
    /// every second while there are causes.
    public synchronized List<Condition> current() {
        long now = nanoClock.getAsLong();
        Map<String, Condition> found = new HashMap<>();
        checks.forEach(check -> check.evaluate().forEach(condition -> found.put(condition.kind(), condition)));
        List<Condition> current = new ArrayList<>();
        for (ConditionKind kind : ConditionKind.values()) {
            Condition seen = found.get(kind.id());
            Cause cause = causes.get(kind);
            if (seen != null) {
                cause = cause == null
                        ? new Cause(seen.since(wallClock.getAsLong()), now, now)
                        : new Cause(seen.since(cause.latest().sinceMillis()), cause.firstNanos(), now);
                causes.put(kind, cause);
            } else if (cause == null || now - cause.lastNanos() >= memoryNanos(kind, cause)) {
                causes.remove(kind);
                continue;
            }
            if (hasBegun(kind, cause)) {
                current.add(cause.latest());
            }
        }
        return current;
    }

    private static boolean hasBegun(ConditionKind kind, Cause cause) {
        return cause.lastNanos() - cause.firstNanos() >= TimeUnit.SECONDS.toNanos(kind.beginSeconds());
    }

    /// How long an absent cause is remembered. Two short bursts with a long pause between them begin no condition.
    private static long memoryNanos(ConditionKind kind, Cause cause) {
        return TimeUnit.SECONDS.toNanos(
                hasBegun(kind, cause) ? kind.endSeconds() : Math.min(kind.endSeconds(), kind.beginSeconds() / 2));
    }
}
