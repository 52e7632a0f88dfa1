package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Whether the last backup is too old. It is silent if no backup is known: the operator may use other means.
///
/// The time is not in a znode: a backup would need permissions and change the history that it
/// copies, and a restore would bring back an old time.
///
/// @param ageSeconds negative if no backup is known
/// @param maxAge zero for no limit
public record BackupCheck(LongSupplier ageSeconds, Supplier<Duration> maxAge) implements ConditionCheck {

    @Override
    public List<Condition> evaluate() {
        Duration age = Duration.ofSeconds(ageSeconds.getAsLong());
        Duration limit = maxAge.get();
        if (limit.isZero() || age.compareTo(limit) < 0) {
            return List.of();
        }
        return List.of(
                ConditionKind.BACKUP_OLD.with(
                        Sentence.of("The last backup was taken %s ago.", Amounts.time(age)),
                        Sentence.of(
                                "Check the job that takes the backups. If you take them less often, raise backupWarningHours; 0 turns this off.")));
    }
}
