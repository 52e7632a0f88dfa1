package io.quorate.simulation.world;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.storage.StorageSettings;

/// What does not change in the course of a run.
///
/// @param servers how many vote at first, numbered from 1
/// @param tickMillis the unit of `initLimitTicks` and `syncLimitTicks`
/// @param snapCount txns between two snapshots of a server, at most
/// @param snapSizeBytes bytes of txns between them, at most; 0 for no limit
/// @param epoch how many txns an epoch may have
/// @param recentTxns how many txns a leader keeps for followers that were away
/// @param latencyMicros what a message takes on its way, roughly
/// @param flushMicros what a sync of the disk takes, roughly
/// @param service how the servers are there for clients
/// @param extensions whether servers have the operations of ClickHouse Keeper, and clients use them
/// @param others which servers are not the product's
/// @param storage how the servers keep their files
/// @param membership who belongs to the ensemble besides its first voters, and whether that changes
/// @param bytesPerSecond what gets from one server to another in a second; 0 if that is no matter
public record Setting(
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
        Others others,
        Membership membership,
        long bytesPerSecond) {
    /// Of an ensemble that does not change.
    public Setting(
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
            Others others) {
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

    /// The same, with others who belong to the ensemble.
    public Setting with(Membership members) {
        return new Setting(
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

    /// How many there are: voters, observers, and such as may join.
    public int machines() {
        return servers + membership.observers() + membership.spares();
    }

    /// Whether one server runs without elections.
    public boolean standalone() {
        return machines() == 1 && !membership.reconfigurable();
    }

    /// The same, with a limit of bytes between snapshots, and of txns in an epoch.
    public Setting with(long bytesBetweenSnapshots, EpochLimits txnsOfAnEpoch) {
        return new Setting(
                servers,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                snapCount,
                bytesBetweenSnapshots,
                txnsOfAnEpoch,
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

    /// The same without what only the product has: sessions that others do not know, and operations.
    public Setting inCompany() {
        ServiceSettings plain = new ServiceSettings(
                true,
                service.linearizableReads(),
                service.watchHistoryBytes(),
                NewSessions.GLOBAL,
                service.readOnlyMode());
        return new Setting(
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

    /// The same, with servers of another make.
    public Setting with(Others strangers) {
        return new Setting(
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
                strangers,
                membership,
                bytesPerSecond);
    }

    /// The same, with narrow ways between the servers and limits of their own.
    public Setting with(long bytesOfASecond, int initLimit, int syncLimit) {
        return new Setting(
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
                bytesOfASecond);
    }

    /// A session lives at least this long without a sign of life; ZooKeeper's default.
    public int minSessionTimeoutMillis() {
        return 2 * tickMillis;
    }

    /// Whether servers have each read confirmed by a quorum.
    public boolean linearizableReads() {
        return service.linearizableReads();
    }

    /// ZooKeeper's default.
    public int maxSessionTimeoutMillis() {
        return 20 * tickMillis;
    }

    /// As ZooKeeper is usually set up, on a local network.
    public static Setting usual(int servers) {
        StorageSettings storage = new StorageSettings(4096, 0, true, 500, 1 << 20, true, true, false);
        return new Setting(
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
                Others.NONE);
    }
}
