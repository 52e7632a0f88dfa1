package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.util.List;

/// The files of the history at one moment, outside any truncation or installation.
///
/// @param rewrites how often the history has been truncated or replaced; if that changes, the listing is obsolete
/// @param durable the end of the history
/// @param snapshots the newest first
/// @param logs the oldest first, without those that begin after `durable`
public record HistoryListing(int rewrites, Zxid durable, List<SnapshotFile> snapshots, List<LogFile> logs) {}
