package io.quorate.replica;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ServerId;
import io.quorate.operation.WriteSettings;

/// The immutable settings of a replica.
///
/// @param snapshots the maximum amount of log between two snapshots; the exact amount is randomized with `seed`
/// @param txnCacheBytes the maximum size of the `recentTxns` that are cached for learners
/// @param maxBacklogBytes up to this size of the txns that wait for its disk, a server works as if the disk kept up
/// @param txns the size limits of txns
/// @param seed for random choices that should differ between servers, such as when to take a snapshot
public record Settings(
        ServerId self,
        boolean standalone,
        int tickMillis,
        int initLimitTicks,
        int syncLimitTicks,
        PeerLimits peers,
        int minSessionTimeoutMillis,
        int maxSessionTimeoutMillis,
        SnapshotLimits snapshots,
        int recentTxns,
        long txnCacheBytes,
        long maxBacklogBytes,
        TxnLimits txns,
        ServiceSettings service,
        AuthSettings auth,
        WriteSettings writes,
        CleanerSettings cleaner,
        MembershipSettings membership,
        FailoverSettings failover,
        GuardSettings guards,
        long seed) {
    public static final long MIN_TXN_CACHE_BYTES = 8L << 20;

    /// Uses the same txn size limit for all servers, the minimum txn cache, ZooKeeper's failover, and no guards.
    public Settings(
            ServerId self,
            boolean standalone,
            int tickMillis,
            int initLimitTicks,
            int syncLimitTicks,
            PeerLimits peers,
            int minSessionTimeoutMillis,
            int maxSessionTimeoutMillis,
            SnapshotLimits snapshots,
            int recentTxns,
            int maxTxnBytes,
            ServiceSettings service,
            AuthSettings auth,
            WriteSettings writes,
            CleanerSettings cleaner,
            MembershipSettings membership,
            long seed) {
        this(
                self,
                standalone,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                peers,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                snapshots,
                recentTxns,
                MIN_TXN_CACHE_BYTES,
                MIN_TXN_CACHE_BYTES,
                TxnLimits.uniform(maxTxnBytes),
                service,
                auth,
                writes,
                cleaner,
                membership,
                FailoverSettings.OFF,
                GuardSettings.OFF,
                seed);
    }

    public Settings with(FailoverSettings other) {
        return with(other, guards, maxBacklogBytes);
    }

    public Settings with(GuardSettings other) {
        return with(failover, other, maxBacklogBytes);
    }

    public Settings withMaxBacklogBytes(long bytes) {
        return with(failover, guards, bytes);
    }

    private Settings with(FailoverSettings otherFailover, GuardSettings otherGuards, long otherBacklogBytes) {
        return new Settings(
                self,
                standalone,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                peers,
                minSessionTimeoutMillis,
                maxSessionTimeoutMillis,
                snapshots,
                recentTxns,
                txnCacheBytes,
                otherBacklogBytes,
                txns,
                service,
                auth,
                writes,
                cleaner,
                membership,
                otherFailover,
                otherGuards,
                seed);
    }

    /// The maximum size of a txn that this server proposes. The limits of other servers may be lower.
    public int maxTxnBytes() {
        return txns.maxProposalBytes();
    }

    /// How long this server, as the leader, keeps a session beyond its timeout, so that servers can confirm it without
    /// waiting. ZooKeeper's rounding to ticks gives as much on average. 0 if sessions are not confirmed.
    public int sessionGraceMillis() {
        return !standalone && (failover.holdsClients() || failover.detectsSilence()) ? Math.max(1, tickMillis / 2) : 0;
    }
}
