package io.quorate.runtime.disk;

import io.quorate.runtime.disk.SpaceGauge.Reading;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.HistoryListing;
import io.quorate.storage.directory.Maintenance;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Frees space on a nearly full disk in steps, and stops as soon as there is enough. For one thread at a time.
final class SpaceReclaimer {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Storage");

    /// What the log may still need while a snapshot is written to the same disk, at least.
    private static final long MIN_HEADROOM_BYTES = 256 << 10;

    private final DataDirectory directory;
    private final Maintenance maintenance;
    private final SpaceGauge gauge;
    private final boolean mayPurge;
    private final LongConsumer onReclaimed;

    /// The files as each purge has left them, by its number of retained snapshots. A purge reads whole snapshots, so
    /// it is not repeated on the same files.
    private final Map<Integer, List<?>> purged = new HashMap<>();

    /// @param mayPurge if false, only `previous-*` and `truncated-*` are deleted, which must never fill a disk
    /// @param onReclaimed receives the size of the deleted files
    SpaceReclaimer(DataDirectory directory, SpaceGauge gauge, boolean mayPurge, LongConsumer onReclaimed) {
        this.directory = directory;
        this.maintenance = new Maintenance(directory);
        this.gauge = gauge;
        this.mayPurge = mayPurge;
        this.onReclaimed = onReclaimed;
    }

    /// @param snapshotBytes the expected size of a new snapshot
    /// @param checkpoints null before the server's threads run; then no snapshot is taken
    void reclaim(int retainCount, long snapshotBytes, @Nullable Checkpoints checkpoints)
            throws IOException, InterruptedException {
        Reading space = gauge.read(snapshotBytes);
        if (mayPurge && space.isBelow(Volume::purgeBytes)) {
            report(
                    space,
                    purge(retainCount, checkpoints),
                    "files that the newest " + retainCount + " snapshots make superfluous");
            space = gauge.read(snapshotBytes);
        }
        if (space.isBelow(Volume::urgentBytes)) {
            onReclaimed.accept(maintenance.deleteKeptWhile(folder -> isUrgent(folder, snapshotBytes)));
            space = gauge.read(snapshotBytes);
        }
        if (!mayPurge) {
            return;
        }
        if (space.isBelow(Volume::urgentBytes)) {
            report(space, purge(1, checkpoints), "files that the newest snapshot makes superfluous");
            space = gauge.read(snapshotBytes);
        }
        if (checkpoints != null && snapshotHelpsAndFits(space, snapshotBytes)) {
            Long bytes = checkpoints.take(maintenance::compact);
            report(space, bytes == null ? 0 : bytes, "files that a snapshot, taken for this, makes superfluous");
            space = gauge.read(snapshotBytes);
        }
        if (space.isBelow(volume -> volume.urgentBytes() / 2)) {
            report(space, maintenance.deleteSetAside(), "damaged files that had been set aside");
        }
    }

    private boolean isUrgent(Path folder, long snapshotBytes) {
        Reading space = gauge.read(snapshotBytes);
        return (folder.equals(directory.snapshotDirectory()) ? space.data() : space.log()).isBelow(Volume::urgentBytes);
    }

    private long purge(int retainCount, @Nullable Checkpoints checkpoints) throws IOException, InterruptedException {
        List<?> before = files();
        if (before.equals(purged.get(retainCount))) {
            return 0;
        }
        long bytes = checkpoints == null
                ? maintenance.purge(retainCount)
                : checkpoints.snapshots().call(() -> maintenance.purge(retainCount));
        // If files were deleted, one more purge finds out whether that was all.
        purged.put(retainCount, before);
        return bytes;
    }

    private List<?> files() throws IOException {
        HistoryListing listing = directory.listHistory();
        return List.of(listing.snapshots(), listing.logs());
    }

    private boolean snapshotHelpsAndFits(Reading space, long snapshotBytes) throws IOException {
        long worthwhileBytes = Math.max(snapshotBytes / 2, space.log().purgeBytes() / 16);
        return space.log().isBelow(Volume::urgentBytes)
                && space.data().freeBytes() > snapshotBytes + Math.max(snapshotBytes / 4, MIN_HEADROOM_BYTES)
                && maintenance.logBytes() > worthwhileBytes;
    }

    private void report(Reading before, long bytes, String what) {
        if (bytes > 0) {
            onReclaimed.accept(bytes);
            LOG.warn(
                    "The disk is nearly full ({} KiB free): deleted {} KiB of {}. Give this server more space;"
                            + " purgeWhenDiskIsLow=false forbids such deletions",
                    (before.log().isBelow(Volume::purgeBytes) ? before.log() : before.data()).freeBytes() >> 10,
                    Math.ceilDiv(bytes, 1024),
                    what);
        }
    }
}
