package io.quorate.runtime.survivor;

import io.quorate.protocol.peer.Lineage;
import io.quorate.runtime.disk.ForkFile;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveryMarker;
import io.quorate.storage.directory.RecoveryNote;
import io.quorate.storage.inspection.Inspection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A complete recovery whose server has never led. No client has seen its history, so it can still be given up.
///
/// @param isRefused whether its first start was refused
public record UnusedRecovery(Lineage lineage, long epoch, boolean isRefused) {
    /// `directory` need not be loaded.
    ///
    /// @throws StorageFailure if the files cannot be read
    public static Optional<UnusedRecovery> in(DataDirectory directory) {
        Path snapshots = directory.snapshotDirectory();
        try {
            long epoch = new Inspection(directory.disk(), directory.settings().maxRecordBytes())
                    .currentEpoch(snapshots)
                    .number()
                    .orElse(0);
            Lineage lineage = ForkFile.rosterOf(directory, epoch).lineage();
            boolean isUnused = lineage.origin() == Lineage.Origin.RECOVERY
                    ? lineage.recoveredEpoch() == epoch
                    : lineage.isNew() && RecoveryNote.OF_OBSERVER.holds(directory, epoch);
            return isUnused && !new RecoveryMarker(directory.disk(), snapshots).exists()
                    ? Optional.of(new UnusedRecovery(lineage, epoch, RecoveryNote.REFUSED.holds(directory, epoch)))
                    : Optional.empty();
        } catch (IOException failure) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, "cannot read " + snapshots, failure);
        }
    }
}
