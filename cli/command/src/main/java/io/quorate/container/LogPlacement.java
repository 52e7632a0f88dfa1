package io.quorate.container;

import io.quorate.storage.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Decides whether the txn log has a directory of its own. An existing log stays where it is. A new one is separate
/// only on a volume that the user has mounted: elsewhere it would be lost with the container.
record LogPlacement(Container container, Layout layout) {
    /// An empty file in `dataDir`. It tells a lost log from that of a server which has had no txn yet.
    private static final String MARKER = "logsAreSeparate";

    /// Returns the value of `dataLogDir`, which may be that of `dataDir`.
    String directory() throws IOException {
        String data = layout.data();
        String logs = layout.logs();
        if (container.isSame(data, logs)) {
            return data;
        }
        if (layout.logsAreChosen()) {
            return logs;
        }
        if (container.hasLogs(logs)) {
            if (container.isOnVolume(data) && !container.isOnVolume(logs)) {
                container.warn("The txn log in " + logs + " is lost with this container: copy it to a volume, and"
                        + " mount that there.");
            }
            return logs;
        }
        if (container.hasLogs(data)) {
            return data;
        }
        if (!container.hasSnapshots(data) || StartGuards.isInitialized(container, data)) {
            return container.isOnVolume(logs) ? logs : data;
        }
        boolean isQuorates = container.exists(Container.versioned(data) + "/" + DataDirectory.LOCK)
                && !container.hasRunZooKeeper(data);
        return isQuorates && !Files.exists(marker()) ? data : logs;
    }

    void remember(String directory) throws IOException {
        if (directory.equals(layout.data())) {
            Files.deleteIfExists(marker());
        } else if (!Files.exists(marker())) {
            Files.createDirectories(container.file(layout.data()));
            Files.createFile(marker());
        }
    }

    private Path marker() {
        return container.file(layout.data()).resolve(MARKER);
    }
}
