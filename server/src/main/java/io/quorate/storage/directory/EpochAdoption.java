package io.quorate.storage.directory;

import io.quorate.storage.Disk;
import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Lets the history enter an epoch above `currentEpoch`, as it does while a learner catches up.
///
/// `currentEpoch` must not be raised first: the server would claim a history that it does not have yet. But ZooKeeper
/// does not start on a history that is ahead of `currentEpoch`, unless `currentEpoch.tmp` exists. It then adopts the
/// epoch in that file, and ignores the file otherwise. So that file covers the time between the two changes.
public final class EpochAdoption {
    private static final String ANNOUNCEMENT = EpochFiles.CURRENT + ".tmp";

    private EpochAdoption() {}

    /// Whether a txn or a snapshot of `epoch` needs {@link #around}.
    public static boolean isNeeded(DataDirectory data, long epoch) {
        return epoch > data.epochs().current() && epoch <= data.epochs().accepted();
    }

    /// @param change makes a txn or a snapshot of `epoch` durable, and nothing of a later epoch
    public static void around(DataDirectory data, long epoch, Runnable change) {
        if (!isNeeded(data, epoch)) {
            change.run();
            return;
        }
        Disk disk = data.disk();
        Path file = data.snapshotDirectory().resolve(ANNOUNCEMENT);
        try {
            try (Disk.Output output = disk.create(file)) {
                byte[] text = Long.toString(epoch).getBytes(StandardCharsets.US_ASCII);
                output.write(text, 0, text.length);
                output.sync();
            }
            disk.syncDirectory(data.snapshotDirectory());
            change.run();
            data.epochs().save(data.epochs().accepted(), epoch);
            if (disk.exists(file)) {
                disk.delete(file);
            }
        } catch (IOException failure) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write the epoch " + epoch + " to " + file, failure);
        }
    }
}
