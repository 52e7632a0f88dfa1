package io.quorate.runtime;

import io.quorate.replica.Settings;
import io.quorate.runtime.configuration.ConfiguredGuards;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.StorageThread;
import io.quorate.runtime.peers.TxnSizeLimits;

/// Extracts the core's settings from a server configuration.
public final class ReplicaSettings {
    /// The txn cache gets 1/64 of the heap. Sending it to a learner briefly takes a few times as much.
    private static final int TXN_CACHE_SHARE = 64;

    /// A small heap gives it more, up to this share.
    private static final int MAX_TXN_CACHE_SHARE = 24;

    private ReplicaSettings() {}

    private static long txnCacheBytes(long heapBytes) {
        return Math.clamp(Settings.MIN_TXN_CACHE_BYTES, heapBytes / TXN_CACHE_SHARE, heapBytes / MAX_TXN_CACHE_SHARE);
    }

    public static Settings of(ServerConfig config, long seed) {
        ServerConfig.Membership membership = config.membership();
        ServerConfig.Timing timing = config.timing();
        return new Settings(
                membership.self(),
                membership.standalone(),
                timing.tickMillis(),
                timing.initLimitTicks(),
                timing.syncLimitTicks(),
                config.peers().limits(),
                timing.minSessionTimeoutMillis(),
                timing.maxSessionTimeoutMillis(),
                config.storage().snapshotLimits(),
                config.storage().recentTxns(),
                txnCacheBytes(Runtime.getRuntime().maxMemory()),
                // A leader must hand over before it stops taking writes.
                StorageThread.LIMIT_BYTES / 2,
                TxnSizeLimits.of(config, System.getProperties()),
                membership.service(),
                config.auth(),
                config.znodes().writes(),
                config.znodes().cleaner(),
                membership.settings(),
                config.failover(),
                ConfiguredGuards.of(config),
                seed);
    }
}
