package io.quorate.runtime.disk;

import io.quorate.storage.StorageFailure;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.directory.ParkedLogs;
import io.quorate.tree.Tree;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Leaves {@link ParkedLogs} at a stop. The container image asks for it where it keeps the log with the snapshots, and
/// the image that it replaces would not.
public final class LogParking {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Snapshot");
    private static final String ADVICE = "ZooKeeper starts on these files only if its dataLogDir is its dataDir";

    private LogParking() {}

    /// Runs after the storage thread has ended.
    public static void run(DataDirectory directory, @Nullable Tree committed) {
        boolean enabled = Boolean.getBoolean("io.quorate.parkLogs");
        try {
            if (enabled && (committed == null || !new ParkedLogs(directory).park(committed))) {
                LOG.info("No snapshot covers the end of the log. {}", ADVICE);
            } else if (enabled) {
                new ParkingTime(directory.snapshotDirectory()).record();
            }
        } catch (IOException | StorageFailure e) {
            LOG.warn("The last snapshot has failed: {}. {}", e.getMessage(), ADVICE);
        }
    }
}
