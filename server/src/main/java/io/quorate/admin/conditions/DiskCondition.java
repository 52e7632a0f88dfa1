package io.quorate.admin.conditions;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The known state of the disk. Queries do not access the disk. Thread-safe.
public final class DiskCondition {
    /// Background work whose failure does not end the server.
    public enum Housekeeping {
        SNAPSHOT,
        PURGE
    }

    /// @param problem names the file and what was wrong with it
    /// @param wallMillis when the healing was complete
    public record HealedDamage(String problem, long wallMillis) {}

    private final Map<Housekeeping, String> failures = new ConcurrentSkipListMap<>();
    private volatile boolean stalled;
    private volatile @Nullable DiskSpace dataSpace;
    private volatile @Nullable DiskSpace logSpace;
    private volatile @Nullable String damage;
    private volatile @Nullable HealedDamage lastHealed;
    private final AtomicLong damageFound = new AtomicLong();
    private final AtomicLong damageHealed = new AtomicLong();
    private final AtomicLong checkedBytes = new AtomicLong();
    private final AtomicLong reclaimedBytes = new AtomicLong();

    /// Publishes whether the replica considers the disk stalled.
    public void setStalled(boolean now) {
        stalled = now;
    }

    /// Whether a write has been waiting for `syncLimit` without any progress of the disk.
    public boolean isStalled() {
        return stalled;
    }

    /// @param message for the operator; shown until the same task succeeds
    public void failed(Housekeeping work, String message) {
        failures.put(work, message);
    }

    public void succeeded(Housekeeping work) {
        failures.remove(work);
    }

    /// Null unless the last run of `work` has failed.
    public @Nullable String failure(Housekeeping work) {
        return failures.get(work);
    }

    public List<String> failures() {
        return List.copyOf(failures.values());
    }

    public void setSpace(DiskSpace data, DiskSpace log) {
        dataSpace = data.after(dataSpace);
        logSpace = log.after(logSpace);
    }

    /// The space for snapshots; null if it has not been measured.
    public @Nullable DiskSpace dataSpace() {
        return dataSpace;
    }

    /// The space for the log; equal to {@link #dataSpace} if there is no separate `dataLogDir`.
    public @Nullable DiskSpace logSpace() {
        return logSpace;
    }

    /// Damage that is reported again before it has healed counts once.
    ///
    /// @param problem names the file and what is wrong with it
    public synchronized void onDamageFound(String problem) {
        if (damage == null) {
            damageFound.incrementAndGet();
        }
        damage = problem;
    }

    /// Does nothing if there is no damage.
    public synchronized void onDamageHealed(long wallMillis) {
        String problem = damage;
        if (problem != null) {
            lastHealed = new HealedDamage(problem, wallMillis);
            damageHealed.incrementAndGet();
            damage = null;
        }
    }

    /// The damage that has not healed yet; null if none is known.
    public @Nullable String damage() {
        return damage;
    }

    /// Null if nothing has healed since the start.
    public @Nullable HealedDamage lastHealed() {
        return lastHealed;
    }

    /// How often damage was found, at the start or since.
    public long damageFoundCount() {
        return damageFound.get();
    }

    public long damageHealedCount() {
        return damageHealed.get();
    }

    public void addCheckedBytes(long bytes) {
        checkedBytes.addAndGet(bytes);
    }

    /// How much the background check has read.
    public long checkedBytes() {
        return checkedBytes.get();
    }

    public void addReclaimedBytes(long bytes) {
        reclaimedBytes.addAndGet(bytes);
    }

    /// The size of the files that were deleted because the disk was nearly full.
    public long reclaimedBytes() {
        return reclaimedBytes.get();
    }
}
