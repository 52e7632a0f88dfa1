package io.quorate.simulation.scenario;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.ZooKeeperPeers;
import io.quorate.storage.directory.StorageSettings;

/// The settings for scenarios.
final class ScenarioSettings {
    /// The largest txn that a server with default settings can read.
    private static final int LARGEST_TXN_BYTES = 2_097_150;

    private static final int WATCH_HISTORY_BYTES = 10_000;

    private ScenarioSettings() {}

    /// Servers take a snapshot every `snapCount` txns, and cache at most `recentTxns` txns after a restart.
    static EnsembleSettings of(int servers, int snapCount, int recentTxns) {
        return of(servers, snapCount, recentTxns, service(false, false));
    }

    /// Every read is confirmed by a quorum.
    static EnsembleSettings linearizable(int servers) {
        return of(servers, 1000, 500, service(true, false));
    }

    static EnsembleSettings withReadOnlyMode(int servers) {
        return of(servers, 1000, 500, service(false, true));
    }

    static EnsembleSettings reconfigurable(int servers, int spares) {
        return of(servers, 1000, 500).with(new Membership(true, 0, spares, 0));
    }

    /// Reconfigurable. Leaders cache only two txns, so they often send snapshots.
    static EnsembleSettings reconfigurableWithSmallCache(int servers) {
        return of(servers, 1000, 2).with(new Membership(true, 0, 0, 0));
    }

    /// Reconfigurable, with upgradable local sessions.
    static EnsembleSettings reconfigurableWithLocalSessions(int servers) {
        ServiceSettings service = new ServiceSettings(true, false, WATCH_HISTORY_BYTES, NewSessions.UPGRADABLE, false);
        return of(servers, 1000, 500, service).with(new Membership(true, 0, 0, 0));
    }

    /// Reconfigurable, with followers as observer masters.
    static EnsembleSettings reconfigurableWithObserverMasters(int voters, int observers) {
        return of(voters, 1000, 500).with(new Membership(true, observers, 0, true, 0));
    }

    /// Limited bandwidth between servers, `initLimit` and `syncLimit` of five ticks, and leaders that send
    /// snapshots.
    static EnsembleSettings lowBandwidth(int servers, long bytesPerSecond) {
        return of(servers, 1000, 2).with(bytesPerSecond, 5, 5);
    }

    private static ServiceSettings service(boolean linearizableReads, boolean readOnlyMode) {
        return new ServiceSettings(true, linearizableReads, WATCH_HISTORY_BYTES, NewSessions.GLOBAL, readOnlyMode);
    }

    private static EnsembleSettings of(int servers, int snapCount, int recentTxns, ServiceSettings service) {
        EnsembleSettings usual = EnsembleSettings.typical(servers);
        StorageSettings storage = new StorageSettings(
                usual.storage().preallocBytes(),
                usual.storage().logSizeLimitBytes(),
                true,
                recentTxns,
                LARGEST_TXN_BYTES,
                true,
                true,
                false);
        return new EnsembleSettings(
                servers,
                usual.tickMillis(),
                usual.initLimitTicks(),
                usual.syncLimitTicks(),
                snapCount,
                0,
                EpochLimits.DEFAULT,
                recentTxns,
                usual.latencyMicros(),
                usual.flushMicros(),
                service,
                true,
                storage,
                ZooKeeperPeers.NONE);
    }
}
