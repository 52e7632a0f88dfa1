package io.quorate.simulation.scenario;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.Others;
import io.quorate.simulation.world.Setting;
import io.quorate.storage.StorageSettings;

/// How the servers of a stage are set up.
final class Scenery {
    /// What a server can read that is configured as usual, and so what a txn may have.
    private static final int LARGEST_TXN_BYTES = 2_097_150;

    private static final int WATCH_HISTORY_BYTES = 10_000;

    private Scenery() {}

    /// A snapshot after every `snapCount` txns; after a restart a leader remembers no more than
    /// `recentTxns`.
    static Setting of(int servers, int snapCount, int recentTxns) {
        return of(servers, snapCount, recentTxns, service(false, false));
    }

    /// Every read is confirmed by a quorum.
    static Setting linearizable(int servers) {
        return of(servers, 1000, 500, service(true, false));
    }

    static Setting readable(int servers) {
        return of(servers, 1000, 500, service(false, true));
    }

    static Setting changing(int servers, int spares) {
        return of(servers, 1000, 500).with(new Membership(true, 0, spares, 0));
    }

    /// The same, and leaders soon have to send whole states, as they remember no more than two txns.
    static Setting changingForgetfully(int servers) {
        return of(servers, 1000, 2).with(new Membership(true, 0, 0, 0));
    }

    /// The same as the first, and sessions are known to one server only until they own something.
    static Setting changingWithLocalSessions(int servers) {
        ServiceSettings service = new ServiceSettings(true, false, WATCH_HISTORY_BYTES, NewSessions.UPGRADABLE, false);
        return of(servers, 1000, 500, service).with(new Membership(true, 0, 0, 0));
    }

    /// The ensemble may change, and observers follow followers.
    static Setting changingWithMasters(int voters, int observers) {
        return of(voters, 1000, 500).with(new Membership(true, observers, 0, true, 0));
    }

    /// Only so many bytes a second get from one server to another, limits are five ticks, and leaders send whole
    /// states.
    static Setting narrow(int servers, long bytesPerSecond) {
        return of(servers, 1000, 2).with(bytesPerSecond, 5, 5);
    }

    private static ServiceSettings service(boolean linearizableReads, boolean readOnlyMode) {
        return new ServiceSettings(true, linearizableReads, WATCH_HISTORY_BYTES, NewSessions.GLOBAL, readOnlyMode);
    }

    private static Setting of(int servers, int snapCount, int recentTxns, ServiceSettings service) {
        Setting usual = Setting.usual(servers);
        StorageSettings storage = new StorageSettings(
                usual.storage().preallocBytes(),
                usual.storage().logSizeLimitBytes(),
                true,
                recentTxns,
                LARGEST_TXN_BYTES,
                true,
                true,
                false);
        return new Setting(
                servers,
                usual.tickMillis(),
                usual.initLimitTicks(),
                usual.syncLimitTicks(),
                snapCount,
                0,
                EpochLimits.DEFAULT,
                recentTxns,
                usual.latencyMicros(),
                usual.flushMicros(),
                service,
                true,
                storage,
                Others.NONE);
    }
}
