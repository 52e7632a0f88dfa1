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
