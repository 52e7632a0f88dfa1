package io.quorate.runtime.survivor;

import io.quorate.protocol.peer.Lineage;
import io.quorate.replica.Roster;
import io.quorate.runtime.disk.RosterFile;
import io.quorate.runtime.disk.TreeRecovery;
import io.quorate.storage.Disk;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.log.LogReader;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.nio.file.Path;

/// Makes the files with which a server begins a restored history.
public final class RestoredDirectory {
    /// A restored history begins at a multiple of this, and at least half of it above the backup's epochs. So it is
    /// also above the elections since the last backup, and restores on several machines choose the same epoch.
    private static final long EPOCH_STEP = 1000;

    /// The snapshot is read back with the limit with which the backup was read.
    private static final StorageSettings SETTINGS =
            new StorageSettings(0, 0, true, 1, LogReader.TOOL_MAX_RECORD_BYTES, true, true, false, SnapshotForm.PLAIN);

    private RestoredDirectory() {}

    public static long epochAbove(long used) {
        return ((used + EPOCH_STEP / 2) / EPOCH_STEP + 1) * EPOCH_STEP;
    }

    /// @param directory an empty dataDir
    /// @param state has a zxid of the new epoch
    public static void write(Disk disk, Path directory, Tree state) {
        long epoch = state.zxid().epoch();
        try (DataDirectory made = DataDirectory.open(disk, directory, directory, SETTINGS)) {
            var _ = made.load(new TreeRecovery(TtlForms.MARKED));
            made.installSnapshot(state);
            made.epochs().save(epoch, epoch);
            Lineage lineage = Lineage.restored(state.zxid(), state.digest().treeDigest());
            new RosterFile(made.rosterFile()).write(Roster.of(lineage));
        }
    }
}
