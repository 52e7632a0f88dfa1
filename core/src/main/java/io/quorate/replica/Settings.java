package io.quorate.replica;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ServerId;
import io.quorate.operation.WriteSettings;
import io.quorate.zab.election.TxnLimits;

/// What a replica is told at construction and never changes.
///
/// @param snapshots what is logged between two of them, at most; how much exactly is drawn from `seed`
/// @param txnCacheBytes the most that the `recentTxns` kept for learners may take
/// @param txns how long they may be
/// @param seed for the choices that should differ between servers, such as when to take a snapshot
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
        TxnLimits txns,
        ServiceSettings service,
        AuthSettings auth,
        WriteSettings writes,
        CleanerSettings cleaner,
        MembershipSettings membership,
        long seed) {
    public static final long MIN_TXN_CACHE_BYTES = 8L << 20;

    /// Where all servers read the same, with the smallest cache.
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
                TxnLimits.everywhere(maxTxnBytes),
                service,
                auth,
                writes,
                cleaner,
                membership,
                seed);
    }

    /// The longest txn that this server proposes, whatever the others read.
    public int maxTxnBytes() {
        return txns.proposedBytes();
    }
}
