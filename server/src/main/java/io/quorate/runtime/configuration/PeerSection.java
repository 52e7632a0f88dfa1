package io.quorate.runtime.configuration;

import io.quorate.replica.PeerLimits;
import io.quorate.replica.SyncLimits;
import io.quorate.runtime.configuration.ServerConfig.PeerTiming;
import io.quorate.runtime.configuration.ServerConfig.Timing;

/// Reads the timeouts and limits for elections and for synchronizing with other servers.
final class PeerSection {
    private PeerSection() {}

    static PeerTiming read(ConfigValues values, Timing timing) throws InvalidConfigException {
        int connectTicks = values.number("connectToLearnerMasterLimit");
        if ((long) connectTicks * timing.tickMillis() > Integer.MAX_VALUE) {
            throw InvalidConfigException.badValue("connectToLearnerMasterLimit", String.valueOf(connectTicks));
        }
        int minIntervalMillis = values.number("fastleader.minNotificationInterval");
        int maxIntervalMillis = values.number("fastleader.maxNotificationInterval");
        int helloTimeoutMillis = values.number("quorumCnxnTimeoutMs");
        return new PeerTiming(
                new PeerLimits(
                        connectTicks,
                        minIntervalMillis,
                        maxIntervalMillis,
                        values.number("leader.maxTimeToWaitForEpoch"),
                        PeerLimits.DEFAULT.epoch(),
                        syncs(values)),
                helloTimeoutMillis > 0 ? helloTimeoutMillis : timing.syncLimitTicks() * timing.tickMillis(),
                values.number("leaderConnectDelayDuringRetryMs"),
                values.flag("tcpKeepAlive"));
    }

    private static SyncLimits syncs(ConfigValues values) throws InvalidConfigException {
        return new SyncLimits(
                values.flag("forceSnapshotSync"),
                values.number("leader.maxConcurrentSnapSyncs"),
                values.number("leader.maxConcurrentDiffSyncs"),
                SyncLimits.DEFAULT.recentBytes(),
                values.decimal("snapshotSizeFactor"));
    }
}
