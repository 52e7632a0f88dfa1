package io.quorate.simulation.world;

/// What a server of another make may do wrong.
public enum Misdeed {
    /// After its disk has failed it goes on with what it has in memory, and takes that for logged.
    KEEPS_WHAT_IS_NOT_LOGGED(1),
    /// What it hears after a cut, before it is in step, it keeps in memory only. If the
    /// synchronisation is interrupted it takes that for logged.
    LOGS_AFTER_CUTS_LATE(2),
    /// It writes a snapshot of what nobody has committed, and a cut leaves that in place.
    KEEPS_SNAPSHOTS_OF_WHAT_IS_CUT(4),
    /// A snapshot from a leader leaves the older log in place, and what is there is sent to learners.
    KEEPS_LOG_BEHIND_SNAPSHOTS(8),
    /// When it begins to lead, znodes without a session vanish from its tree and no txn says so.
    REMOVES_WITHOUT_TXN(16),
    /// A request that cannot be read becomes a txn with the zxid of the one before.
    REPEATS_ZXIDS(32),
    /// It answers a sync without asking whether it still leads.
    SYNCS_ALONE(64);

    private final long bit;

    Misdeed(long bit) {
        this.bit = bit;
    }

    /// What it adds to a number that stands for several.
    long bit() {
        return bit;
    }
}
