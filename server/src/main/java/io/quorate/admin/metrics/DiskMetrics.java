package io.quorate.admin.metrics;

import io.quorate.admin.conditions.DiskCondition;
import io.quorate.admin.conditions.DiskSpace;
import io.quorate.metrics.Total;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/// Free space and damage, as last published. Does not access the disk.
final class DiskMetrics {
    private DiskMetrics() {}

    static void emit(DiskCondition disk, BiConsumer<String, Object> sink) {
        sink.accept("disk_free_bytes", byDirectory(disk, DiskSpace::freeBytes));
        sink.accept("disk_total_bytes", byDirectory(disk, DiskSpace::totalBytes));
        sink.accept("damage_found_count", new Total(disk.damageFoundCount()));
        sink.accept("damage_healed_count", new Total(disk.damageHealedCount()));
        sink.accept("file_check_bytes", new Total(disk.checkedBytes()));
        sink.accept("disk_reclaimed_bytes", new Total(disk.reclaimedBytes()));
    }

    private static NumberSet byDirectory(DiskCondition disk, ToLongFunction<DiskSpace> bytes) {
        SortedMap<String, Long> members = new TreeMap<>();
        DiskSpace log = disk.logSpace();
        DiskSpace data = disk.dataSpace();
        if (log != null && data != null) {
            members.put("log", bytes.applyAsLong(log));
            members.put("snapshots", bytes.applyAsLong(data));
        }
        return new NumberSet(members, false);
    }
}
