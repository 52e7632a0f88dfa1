package io.quorate.runtime.configuration;

import io.quorate.replica.PeerLimits;
import io.quorate.replica.SyncLimits;
import io.quorate.runtime.configuration.ServerConfig.PeerTiming;
import io.quorate.runtime.configuration.ServerConfig.Timing;

/// Reads the timeouts and limits for elections and for synchronizing with other servers.
final class PeerSection {
    private PeerSection() {}

    static PeerTiming read(Values values, Timing timing) throws InvalidConfigException {
        PeerLimits usual = PeerLimits.DEFAULT;
        String ticks = "a number of ticks, or 0 to use initLimit";
        int connectTicks = Math.max(
                0, values.number("connectToLearnerMasterLimit", usual.connectTicks(), Integer.MIN_VALUE, ticks));
        if ((long) connectTicks * timing.tickMillis() > Integer.MAX_VALUE) {
            throw InvalidConfigException.badValue("connectToLearnerMasterLimit", String.valueOf(connectTicks), ticks);
        }
        String millis = "milliseconds, at least 1";
        int first = values.propertyNumber("fastleader.minNotificationInterval", usual.minRepeatMillis(), 1, millis);
        int longest = values.propertyNumber("fastleader.maxNotificationInterval", usual.maxRepeatMillis(), 1, millis);
        int hello = values.propertyNumber(
                "quorumCnxnTimeoutMs", -1, Integer.MIN_VALUE, "milliseconds, or -1 for syncLimit ticks");
        return new PeerTiming(
                new PeerLimits(connectTicks, first, longest, epochWait(values), usual.epoch(), syncs(values)),
                hello > 0 ? hello : timing.syncLimitTicks() * timing.tickMillis(),
                values.propertyAtLeast(1, "leaderConnectDelayDuringRetryMs", 100, millis),
                values.propertyFlag("tcpKeepAlive", false));
    }

    private static int epochWait(Values values) throws InvalidConfigException {
        return values.propertyAtLeast(
                -1,
                "leader.maxTimeToWaitForEpoch",
                PeerLimits.DEFAULT.epochWaitMillis(),
                "milliseconds, or -1 to use initLimit");
    }

    private static SyncLimits syncs(Values values) throws InvalidConfigException {
        SyncLimits usual = SyncLimits.DEFAULT;
        String learners = "a number of learners, at least 1";
        return new SyncLimits(
                values.propertyFlag("forceSnapshotSync", usual.snapshotsOnly()),
                values.propertyNumber("leader.maxConcurrentSnapSyncs", usual.snapshots(), 1, learners),
                values.propertyNumber("leader.maxConcurrentDiffSyncs", usual.differences(), 1, learners),
                usual.recentBytes(),
                values.propertyFactor("snapshotSizeFactor", usual.logFactor()));
    }
}
