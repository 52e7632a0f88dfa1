package io.quorate.replica;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ServerId;
import io.quorate.operation.ReadSettings;
import io.quorate.operation.WriteSettings;

/// The settings of a replica. A class may keep them, unless it reads one that {@link #reloaded} changes.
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

    /// The maximum size of a txn that this server proposes. The limits of other servers may be lower.
    public int maxTxnBytes() {
        return txns.maxProposalBytes();
    }

    /// The maximum size of the txns that a server keeps for its held clients.
    public long maxMissedTxnBytes() {
        return 2 * txnCacheBytes;
    }

    /// How long this server, as the leader, keeps a session beyond its timeout, so that servers can confirm it without
    /// waiting. ZooKeeper's rounding to ticks gives as much on average. 0 if sessions are not confirmed.
    public int sessionGraceMillis() {
        return !standalone && failover.isOn() ? Math.max(1, tickMillis / 2) : 0;
    }

    public Settings withSessionTimeouts(int minMillis, int maxMillis) {
        return new Settings(
                self,
                standalone,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                peers,
                minMillis,
                maxMillis,
                snapshots,
                recentTxns,
                txnCacheBytes,
                maxBacklogBytes,
                txns,
                service,
                auth,
                writes,
                cleaner,
                membership,
                failover,
                guards,
                seed);
    }

    /// These settings, with those of `next` that can change while the server runs.
    public Settings reloaded(Settings next) {
        ReadSettings reads = service.reads();
        ReadSettings nextReads = next.service.reads();
        return new Settings(
                self,
                standalone,
                tickMillis,
                initLimitTicks,
                syncLimitTicks,
                peers,
                next.minSessionTimeoutMillis,
                next.maxSessionTimeoutMillis,
                snapshots,
                recentTxns,
                txnCacheBytes,
                maxBacklogBytes,
                txns,
                new ServiceSettings(
                        service.leaderServes(),
                        service.linearizableReads(),
                        service.newSessions(),
                        service.readOnlyMode(),
                        service.audit(),
                        new ReadSettings(
                                nextReads.multiReadOps(), nextReads.answerBytes(), reads.requestBytes(), reads.room()),
                        service.earlyCommits()),
                auth,
                new WriteSettings(
                        writes.extendedTypes(),
                        next.writes.enforceQuota(),
                        writes.extensions(),
                        writes.digests(),
                        writes.zooKeeperLevels()),
                cleaner,
                membership,
                reloaded(next.failover),
                new GuardSettings(
                        guards.healsFromPeers(),
                        next.guards.memoryLimitBytes(),
                        guards.defaultMemoryLimitBytes(),
                        guards.needsAllVotersFirst()),
                seed);
    }

    /// Neither time changes from or to 0. That decides whether sessions are confirmed and their moves are logged,
    /// on which other servers and open connections rely. No safety rule depends on the length of these times.
    private FailoverSettings reloaded(FailoverSettings next) {
        return new FailoverSettings(
                (next.holdsClients() == failover.holdsClients() ? next : failover).maxHoldMillis(),
                (next.detectsSilence() == failover.detectsSilence() ? next : failover).leaderTimeoutMillis());
    }
}
