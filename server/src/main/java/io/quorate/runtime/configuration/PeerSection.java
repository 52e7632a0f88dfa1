package io.quorate.runtime.configuration;

import io.quorate.replica.PeerLimits;
import io.quorate.replica.SyncLimits;
import io.quorate.runtime.configuration.ServerConfig.PeerTiming;
import io.quorate.runtime.configuration.ServerConfig.Timing;

/// Reads the timeouts and limits for elections and for synchronizing with other servers.
final class PeerSection {
    private PeerSection() {}

    static PeerTiming read(ConfigValues values, Timing timing) throws InvalidConfigException {
        PeerLimits defaults = PeerLimits.DEFAULT;
        String ticks = "a number of ticks, or 0 to use initLimit";
        int connectTicks = Math.max(
                0, values.number("connectToLearnerMasterLimit", defaults.connectTicks(), Integer.MIN_VALUE, ticks));
        if ((long) connectTicks * timing.tickMillis() > Integer.MAX_VALUE) {
            throw InvalidConfigException.badValue("connectToLearnerMasterLimit", String.valueOf(connectTicks), ticks);
        }
        String millis = "milliseconds, at least 1";
        int minIntervalMillis =
                values.propertyNumber("fastleader.minNotificationInterval", defaults.minRepeatMillis(), 1, millis);
        int maxIntervalMillis =
                values.propertyNumber("fastleader.maxNotificationInterval", defaults.maxRepeatMillis(), 1, millis);
        int helloTimeoutMillis = values.propertyNumber(
                "quorumCnxnTimeoutMs", -1, Integer.MIN_VALUE, "milliseconds, or -1 for syncLimit ticks");
        return new PeerTiming(
                new PeerLimits(
                        connectTicks,
                        minIntervalMillis,
                        maxIntervalMillis,
                        epochWait(values),
                        defaults.epoch(),
                        syncs(values)),
                helloTimeoutMillis > 0 ? helloTimeoutMillis : timing.syncLimitTicks() * timing.tickMillis(),
                values.propertyAtLeast(1, "leaderConnectDelayDuringRetryMs", 100, millis),
                values.propertyFlag("tcpKeepAlive", false));
    }

    private static int epochWait(ConfigValues values) throws InvalidConfigException {
        return values.propertyAtLeast(
                -1,
                "leader.maxTimeToWaitForEpoch",
                PeerLimits.DEFAULT.epochWaitMillis(),
                "milliseconds, or -1 to use initLimit");
    }

    private static SyncLimits syncs(ConfigValues values) throws InvalidConfigException {
        SyncLimits defaults = SyncLimits.DEFAULT;
        String learners = "a number of learners, at least 1";
        return new SyncLimits(
                values.propertyFlag("forceSnapshotSync", defaults.snapshotsOnly()),
                values.propertyNumber("leader.maxConcurrentSnapSyncs", defaults.snapshots(), 1, learners),
                values.propertyNumber("leader.maxConcurrentDiffSyncs", defaults.differences(), 1, learners),
                defaults.recentBytes(),
                values.propertyDouble(
                        "snapshotSizeFactor", defaults.logFactor(), Double::isFinite, "a number, or -1 for never"));
    }
}
