package io.quorate.replica;

/// Timeouts and limits for communication between servers.
///
/// @param connectTicks how long a learner tries to connect to its leader; 0 means `initLimit`
/// @param minRepeatMillis the first interval after which a looking server resends its vote; it doubles each time
/// @param maxRepeatMillis the maximum of that interval
/// @param epochWaitMillis after this time in discovery, a new leader steps down if a server that elected it is
/// looking again. With -1 it waits for `initLimit`
/// @param epoch the maximum number of txns in an epoch
/// @param syncs the limits for synchronizing learners
public record PeerLimits(
        int connectTicks,
        int minRepeatMillis,
        int maxRepeatMillis,
        int epochWaitMillis,
        EpochLimits epoch,
        SyncLimits syncs) {
    /// ZooKeeper's defaults.
    public static final PeerLimits DEFAULT =
            new PeerLimits(0, 200, 60_000, -1, EpochLimits.DEFAULT, SyncLimits.DEFAULT);

    public PeerLimits with(EpochLimits epoch) {
        return new PeerLimits(connectTicks, minRepeatMillis, maxRepeatMillis, epochWaitMillis, epoch, syncs);
    }

    public PeerLimits with(SyncLimits syncs) {
        return new PeerLimits(connectTicks, minRepeatMillis, maxRepeatMillis, epochWaitMillis, epoch, syncs);
    }
}
