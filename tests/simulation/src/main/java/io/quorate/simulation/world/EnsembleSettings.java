package io.quorate.simulation.world;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.storage.directory.StorageSettings;

/// The settings that are constant during a run.
///
/// @param servers the initial number of voters, numbered from 1
/// @param tickMillis the unit of `initLimitTicks` and `syncLimitTicks`
/// @param snapCount the maximum number of txns between two snapshots
/// @param snapSizeBytes the maximum bytes of txns between two snapshots; 0 for no limit
/// @param epoch the maximum number of txns in an epoch
/// @param recentTxns how many txns a leader caches for lagging followers
/// @param latencyMicros the average network latency
/// @param flushMicros the average duration of an fsync
/// @param service the settings for serving clients
/// @param extensions whether servers and clients use the operations of ClickHouse Keeper
/// @param others which servers are ZooKeeper models
/// @param storage the settings for logs and snapshots
/// @param membership observers, spare machines, and whether the membership can change
/// @param bytesPerSecond the bandwidth between two servers; 0 for no limit
public record EnsembleSettings(
        int servers,
        int tickMillis,
        int initLimitTicks,
        int syncLimitTicks,
        int snapCount,
        long snapSizeBytes,
        EpochLimits epoch,
        int recentTxns,
        int latencyMicros,
        int flushMicros,
        ServiceSettings service,
        boolean extensions,
        StorageSettings storage,
        ZooKeeperPeers others,
        Membership membership,
        long bytesPerSecond) {
    /// For an ensemble with fixed membership.
    public EnsembleSettings(
            int servers,
            int tickMillis,
            int initLimitTicks,
            int syncLimitTicks,
            int snapCount,
            long snapSizeBytes,
            EpochLimits epoch,
            int recentTxns,
            int latencyMicros,
            int flushMicros,
            ServiceSettings service,
            boolean extensions,
            StorageSettings storage,
            ZooKeeperPeers others) {
        this(
                servers,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                snapCount,
                snapSizeBytes,
                epoch,
                recentTxns,
                latencyMicros,
                flushMicros,
                service,
                extensions,
                storage,
                others,
                Membership.FIXED,
                0);
    }

    /// A copy with another membership.
    public EnsembleSettings with(Membership members) {
        return new EnsembleSettings(
                servers,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                snapCount,
                snapSizeBytes,
                epoch,
                recentTxns,
                latencyMicros,
                flushMicros,
                service,
                extensions,
                storage,
                others,
                members,
                bytesPerSecond);
    }

    /// The number of voters, observers and spare machines.
    public int machines() {
        return servers + membership.observers() + membership.spares();
    }

    /// Whether one server runs without elections.
    public boolean standalone() {
        return machines() == 1 && !membership.reconfigurable();
    }

    /// A copy with other limits for the bytes between snapshots and for the txns in an epoch.
    public EnsembleSettings with(long bytesBetweenSnapshots, EpochLimits epochLimits) {
        return new EnsembleSettings(
                servers,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                snapCount,
                bytesBetweenSnapshots,
                epochLimits,
                recentTxns,
                latencyMicros,
                flushMicros,
                service,
                extensions,
                storage,
                others,
                membership,
                bytesPerSecond);
    }

    /// A copy for mixed ensembles: without local sessions, extension operations and reconfiguration.
    public EnsembleSettings forMixedEnsemble() {
        ServiceSettings plain = new ServiceSettings(
                true,
                service.linearizableReads(),
                service.watchHistoryBytes(),
                NewSessions.GLOBAL,
                service.readOnlyMode());
        return new EnsembleSettings(
                servers,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                snapCount,
                snapSizeBytes,
                epoch,
                recentTxns,
                latencyMicros,
                flushMicros,
                plain,
                false,
                storage,
                others,
                Membership.FIXED,
                bytesPerSecond);
    }

    /// A copy in which some servers are ZooKeeper models.
    public EnsembleSettings with(ZooKeeperPeers peers) {
        return new EnsembleSettings(
                servers,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                snapCount,
                snapSizeBytes,
                epoch,
                recentTxns,
                latencyMicros,
                flushMicros,
                service,
                extensions,
                storage,
                peers,
                membership,
                bytesPerSecond);
    }

    /// A copy with limited bandwidth between servers, and with another `initLimit` and `syncLimit`.
    public EnsembleSettings with(long bandwidth, int initLimit, int syncLimit) {
        return new EnsembleSettings(
                servers,
                tickMillis,
                initLimit,
                syncLimit,
                snapCount,
                snapSizeBytes,
                epoch,
                recentTxns,
                latencyMicros,
                flushMicros,
                service,
                extensions,
                storage,
                others,
                membership,
                bandwidth);
    }

    /// ZooKeeper's default.
    public int minSessionTimeoutMillis() {
        return 2 * tickMillis;
    }

    /// Whether a quorum confirms each read.
    public boolean linearizableReads() {
        return service.linearizableReads();
    }

    /// ZooKeeper's default.
    public int maxSessionTimeoutMillis() {
        return 20 * tickMillis;
    }

    /// A typical ZooKeeper setup on a local network.
    public static EnsembleSettings typical(int servers) {
        StorageSettings storage = new StorageSettings(4096, 0, true, 500, 1 << 20, true, true, false);
        return new EnsembleSettings(
                servers,
                2000,
                10,
                5,
                1000,
                0,
                EpochLimits.DEFAULT,
                500,
                300,
                2000,
                ServiceSettings.DEFAULT,
                false,
                storage,
                ZooKeeperPeers.NONE);
    }
}
