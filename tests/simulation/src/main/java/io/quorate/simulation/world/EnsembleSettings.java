package io.quorate.simulation.world;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.storage.directory.StorageSettings;
import io.quorate.storage.snapshot.SnapshotForm;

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
/// @param failover whether servers hold clients and detect silence
/// @param guards whether servers heal from their peers, and the memory limit with which they begin.
///     Limits are checked only if it is not 0
/// @param proxies whether a learner's connection is accepted before it is known whether the leader listens
/// @param snapshotsOnly whether Quorate's leaders send every learner a snapshot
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
        long bytesPerSecond,
        FailoverSettings failover,
        GuardSettings guards,
        boolean proxies,
        boolean snapshotsOnly) {

    /// The number of voters, observers and spare machines.
    public int machines() {
        return servers + membership.observers() + membership.spares();
    }

    /// Whether one server runs without elections.
    public boolean standalone() {
        return machines() == 1 && !membership.reconfigurable();
    }

    /// ZooKeeper's default.
    public int minSessionTimeoutMillis() {
        return 2 * tickMillis;
    }

    /// Whether Quorate's leaders confirm sessions, and log their moves.
    public boolean confirmsSessions() {
        return !standalone() && failover.isOn();
    }

    /// Whether a quorum confirms each read.
    public boolean linearizableReads() {
        return service.linearizableReads();
    }

    /// ZooKeeper's default.
    public int maxSessionTimeoutMillis() {
        return 20 * tickMillis;
    }

    /// Settings that can still be changed. The defaults are a typical ZooKeeper setup on a local network.
    public static final class Builder {
        public int servers;
        public int tickMillis = 2000;
        public int initLimitTicks = 10;
        public int syncLimitTicks = 5;
        public int snapCount = 1000;
        public long snapSizeBytes;
        public EpochLimits epoch = EpochLimits.DEFAULT;
        public int recentTxns = 500;
        public int latencyMicros = 300;
        public int flushMicros = 2000;
        public boolean linearizableReads;
        public NewSessions newSessions = NewSessions.GLOBAL;
        public boolean readOnlyMode;
        public boolean extensions;
        public long preallocBytes = 4096;
        public long logSizeLimitBytes;
        public int maxRecordBytes = 1 << 20;
        public ZooKeeperPeers others = ZooKeeperPeers.NONE;
        public Membership membership = Membership.FIXED;
        public long bytesPerSecond;
        public FailoverSettings failover = FailoverSettings.OFF;
        public GuardSettings guards = GuardSettings.OFF;
        public boolean proxies;
        public boolean snapshotsOnly;

        public EnsembleSettings build() {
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
                    new ServiceSettings(true, linearizableReads, newSessions, readOnlyMode),
                    extensions,
                    new StorageSettings(
                            preallocBytes,
                            logSizeLimitBytes,
                            true,
                            recentTxns,
                            maxRecordBytes,
                            true,
                            true,
                            false,
                            SnapshotForm.PLAIN),
                    others,
                    membership,
                    bytesPerSecond,
                    failover,
                    guards,
                    proxies,
                    snapshotsOnly);
        }
    }
}
