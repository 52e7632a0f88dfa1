package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.storage.snapshot.SnapshotFile;
import org.jspecify.annotations.Nullable;

/// Damage that a running server has found in its history.
///
/// @param problem names the file and what is wrong with it
/// @param snapshot the damaged snapshot, if it is one
/// @param logsUpTo the log files that begin at or before this zxid are damaged, or are followed by damage or a gap;
///     null if the log is not affected
/// @param rewrites see {@link HistoryListing#rewrites}
public record FileDamage(
        String problem,
        @Nullable SnapshotFile snapshot,
        @Nullable Zxid logsUpTo,
        int rewrites) {}
