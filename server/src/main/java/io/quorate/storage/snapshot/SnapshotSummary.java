package io.quorate.storage.snapshot;

import io.quorate.model.Zxid;
import java.nio.file.Path;
import java.util.Optional;

/// Describes one snapshot file, intact or not.
///
/// @param finished whether the file was written completely
/// @param problem why it cannot be read; empty if all checksums match
/// @param highestZxid the last txn whose changes it may contain, as ZooKeeper's snapshots are fuzzy
public record SnapshotSummary(
        Path file, Zxid zxid, long sizeBytes, boolean finished, Optional<String> problem, Zxid highestZxid) {
    /// Whether recovery could use it.
    public boolean isUsable() {
        return finished && problem.isEmpty();
    }
}
