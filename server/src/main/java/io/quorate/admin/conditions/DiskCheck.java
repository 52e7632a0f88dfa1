package io.quorate.admin.conditions;

import io.quorate.admin.conditions.DiskCondition.Housekeeping;
import io.quorate.model.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the storage threads have published about the disk.
public final class DiskCheck implements ConditionCheck {
    private static final Duration HEALING_SHOWN = Duration.ofDays(1);

    private final DiskCondition disk;
    private final InstantSource clock;

    public DiskCheck(DiskCondition disk, InstantSource clock) {
        this.disk = disk;
        this.clock = clock;
    }

    @Override
    public List<Condition> evaluate() {
        return Stream.of(stalled(), low(), snapshotFailed(), purgeFailed(), damaged(), healed())
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable Condition stalled() {
        if (!disk.isStalled()) {
            return null;
        }
        return ConditionKind.DISK_STALLED.with(
                Sentence.of("The disk has not completed a write within syncLimit."),
                Sentence.of("Check the disk and the kernel's log. The server continues when the disk does."));
    }

    private @Nullable Condition low() {
        DiskSpace space = Stream.of(disk.logSpace(), disk.dataSpace())
                .filter(Objects::nonNull)
                .filter(DiskSpace::isLow)
                .min(Comparator.comparingLong(DiskSpace::freeBytes))
                .orElse(null);
        if (space == null) {
            return null;
        }
        String free = Amounts.bytes(space.freeBytes());
        String total = Amounts.bytes(space.totalBytes());
        return ConditionKind.DISK_LOW
                .with(
                        space.equals(disk.dataSpace())
                                ? Sentence.of("Only %s of %s are free on the disk of dataDir.", free, total)
                                : Sentence.of("Only %s of %s are free on the disk of dataLogDir.", free, total),
                        Sentence.of(
                                "Free space or enlarge the disk, and set autopurge.purgeInterval. A full disk ends the server."))
                .withDetail(Sentence.of("Directory: %s.", space.directory()));
    }

    private @Nullable Condition snapshotFailed() {
        return withCause(
                disk.failure(Housekeeping.SNAPSHOT),
                ConditionKind.SNAPSHOT_FAILED.with(
                        Sentence.of("The last snapshot has failed, so the txn log grows and a restart takes longer."),
                        Sentence.of(
                                "Check the free space and the permissions of dataDir. The condition ends with the next snapshot.")));
    }

    private @Nullable Condition purgeFailed() {
        return withCause(
                disk.failure(Housekeeping.PURGE),
                ConditionKind.PURGE_FAILED.with(
                        Sentence.of("The last purge has failed, so old snapshots and logs fill the disk."),
                        Sentence.of(
                                "Check the permissions of dataDir and dataLogDir. The condition ends with the next purge.")));
    }

    private @Nullable Condition damaged() {
        return withCause(
                disk.damage(),
                ConditionKind.DAMAGED_FILE.with(
                        Sentence.of("A data file of this server is damaged, and has not been replaced yet."),
                        Sentence.of(
                                "Keep the other servers running, and check the disk. If this lasts, read the server's log.")));
    }

    private @Nullable Condition healed() {
        DiskCondition.HealedDamage healed = disk.lastHealed();
        if (healed == null) {
            return null;
        }
        Duration age = Duration.between(Instant.ofEpochMilli(healed.wallMillis()), clock.instant());
        return withCause(
                age.compareTo(HEALING_SHOWN) < 0 ? healed.problem() : null,
                ConditionKind.DAMAGE_HEALED.with(
                        Sentence.of("This server replaced a damaged data file %s ago.", Amounts.time(age)),
                        Sentence.of("Check the disk, and replace it if this happens again.")));
    }

    private static @Nullable Condition withCause(@Nullable String cause, Condition condition) {
        return cause == null ? null : condition.withDetail(Sentence.of("Cause: %s.", cause.replaceFirst("\\.$", "")));
    }
}
