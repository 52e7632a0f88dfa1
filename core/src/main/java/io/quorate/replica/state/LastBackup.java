package io.quorate.replica.state;

import java.util.concurrent.TimeUnit;

/// The time of the ensemble's latest backup. The voters pass it on in their reports, so it outlives a leader.
final class LastBackup {
    /// A time further in the future comes from a wrong clock, and would hide all later backups.
    private static final long MAX_SKEW_MILLIS = TimeUnit.HOURS.toMillis(1);

    /// Each new time is written to disk on every voter, so a backup that keeps following counts only this often.
    private static final long FOLLOWING_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private LastBackup() {}

    /// Returns the time to keep. All are in Unix time, and 0 for none.
    static long later(long known, long reported, long now) {
        long latest = now + MAX_SKEW_MILLIS;
        return reported > 0 && reported <= latest && (reported > known || known > latest) ? reported : known;
    }

    static boolean isRecent(long known, long now) {
        return Math.abs(now - known) < FOLLOWING_MILLIS;
    }
}
