package io.quorate.storage.directory;

import io.quorate.protocol.JuteReader;
import io.quorate.storage.log.LogSettings;
import io.quorate.storage.snapshot.SnapshotForm;

/// The configuration of storage.
///
/// @param preallocBytes how much a log file is extended at a time (`zookeeper.preAllocSize`); 0: no preallocation
/// @param logSizeLimitBytes the size at which the log rolls (`zookeeper.txnLogSizeLimitInKb`); 0 or less: no limit
/// @param forceSync whether a flush calls fsync (`zookeeper.forceSync`)
/// @param recentTxns how many of the last txns recovery returns (`zookeeper.commitLogCount`)
/// @param maxRecordBytes the largest txn that can be read (`jute.maxbuffer` and its extra size)
/// @param autocreateDirectories whether missing directories are created (`zookeeper.datadir.autocreate`)
/// @param autocreateDatabase whether a server without any data may vote (`zookeeper.db.autocreate`)
/// @param trustEmptySnapshot whether a log without a snapshot is accepted (`zookeeper.snapshot.trust.empty`)
/// @param snapshots the format in which snapshots are written
public record StorageSettings(
        long preallocBytes,
        long logSizeLimitBytes,
        boolean forceSync,
        int recentTxns,
        int maxRecordBytes,
        boolean autocreateDirectories,
        boolean autocreateDatabase,
        boolean trustEmptySnapshot,
        SnapshotForm snapshots)
        implements LogSettings {
    private static final long DEFAULT_PREALLOC_BYTES = 64L << 20;
    private static final int DEFAULT_RECENT_TXNS = 500;

    public static StorageSettings defaults() {
        return new StorageSettings(
                DEFAULT_PREALLOC_BYTES,
                0,
                true,
                DEFAULT_RECENT_TXNS,
                JuteReader.MAX_BUFFER_BYTES,
                true,
                true,
                false,
                SnapshotForm.PLAIN);
    }
}
