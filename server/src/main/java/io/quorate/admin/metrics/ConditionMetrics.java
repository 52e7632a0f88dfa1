package io.quorate.admin.metrics;

import io.quorate.admin.ServerStats;
import io.quorate.admin.conditions.Condition;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.admin.conditions.Severity;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// The conditions as metrics, and the values that lead to some of them.
final class ConditionMetrics {
    private ConditionMetrics() {}

    /// Every kind and severity has a series, so that a rule can tell "absent" from "not scraped".
    static void emit(ServerStats stats, BiConsumer<String, Object> sink) {
        List<Condition> conditions = stats.conditions();
        SortedMap<String, Long> active = new TreeMap<>();
        for (ConditionKind kind : ConditionKind.values()) {
            active.put(kind.id(), conditions.stream().anyMatch(condition -> condition.is(kind)) ? 1L : 0L);
        }
        sink.accept("condition_active", new NumberSet(active, false));
        SortedMap<String, Long> counts = new TreeMap<>();
        for (Severity severity : Severity.values()) {
            counts.put(
                    severity.id(),
                    conditions.stream()
                            .filter(condition -> condition.severity() == severity)
                            .count());
        }
        sink.accept("conditions", new NumberSet(counts, false));
        sink.accept("certificate_expiry_seconds", new NumberSet(stats.certificateSecondsLeft(), false));
        sink.accept("backup_age_seconds", stats.backupAgeSeconds());
    }
}
