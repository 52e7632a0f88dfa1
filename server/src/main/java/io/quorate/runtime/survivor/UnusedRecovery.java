package io.quorate.runtime.survivor;

import io.quorate.protocol.peer.Lineage;
import io.quorate.runtime.disk.ForkFile;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.RecoveryMarker;
import io.quorate.storage.inspection.Inspection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// A complete recovery whose server has never led. No client has seen its history, so it can still be given up.
public record UnusedRecovery(Lineage lineage) {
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
                    && lineage.recoveredEpoch() == epoch
                    && !new RecoveryMarker(directory.disk(), snapshots).exists();
            return isUnused ? Optional.of(new UnusedRecovery(lineage)) : Optional.empty();
        } catch (IOException failure) {
            throw new StorageFailure(StorageFailure.Kind.DIRECTORY, "cannot read " + snapshots, failure);
        }
    }

    public long epoch() {
        return lineage.recoveredEpoch();
    }
}
