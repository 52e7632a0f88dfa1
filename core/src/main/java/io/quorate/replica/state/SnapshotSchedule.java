package io.quorate.replica.state;

import io.quorate.model.Zxid;
import io.quorate.replica.Recovered;
import io.quorate.replica.SnapshotLimits;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.SplittableRandom;

/// Decides when to take the next snapshot: after a random number of txns or bytes, between half of the limit and
/// the limit. The thresholds are drawn again for each snapshot, so that the servers of an ensemble do not all
/// write at once. Txns replayed at startup count too; otherwise a server that restarts often would never take a
/// snapshot.
///
/// Each snapshot is followed by a pause proportional to its duration. Without it, a large tree under heavy write
/// load would be snapshotted continuously.
public final class SnapshotSchedule {
    /// The pause after a snapshot, as a multiple of the snapshot's duration.
    private static final int PAUSE_FACTOR = 3;

    /// Raises the default limit for large trees. Replaying one txn takes about as long as loading seven znodes, so
    /// the replay stays below a quarter of the time to load the snapshot.
    private static final int ZNODES_PER_TXN = 30;

    private final SnapshotLimits limits;
    private final SplittableRandom random;
    private Zxid lastZxid = Zxid.UNKNOWN;
    private long txnsLeft;
    private long bytesLimit;
    private boolean inProgress;
    private long startedAtNanos;
    private final Timer pause = new Timer(Timeout.SNAPSHOT_PAUSE);

    /// @param znodes the number of znodes at startup
    public SnapshotSchedule(SnapshotLimits limits, int znodes, Recovered.Replayed replayed, SplittableRandom random) {
        this.limits = limits;
        this.random = random;
        drawThresholds(znodes, -replayed.bytes());
        txnsLeft -= replayed.txns();
    }

    /// Called after every step. Counts the txns applied since the last call; a change of epoch counts as one txn.
    /// If the result is true, the caller must take a snapshot.
    ///
    /// @param loggedBytes the total size of all txns logged since startup
    public boolean isDue(Zxid zxid, int znodes, long loggedBytes, long nowNanos) {
        if (!zxid.equals(lastZxid)) {
            txnsLeft -= lastZxid.epoch() == zxid.epoch() ? zxid.value() - lastZxid.value() : 1;
            lastZxid = zxid;
        }
        boolean thresholdReached = txnsLeft <= 0 || loggedBytes >= bytesLimit;
        if (!thresholdReached || inProgress || pause.isRunning(nowNanos)) {
            return false;
        }
        inProgress = true;
        startedAtNanos = nowNanos;
        drawThresholds(znodes, loggedBytes);
        return true;
    }

    public void onSnapshotTaken(long nowNanos) {
        inProgress = false;
        pause.start(nowNanos, PAUSE_FACTOR * (nowNanos - startedAtNanos));
    }

    private void drawThresholds(int znodes, long loggedBytes) {
        boolean isDefault = limits.txns() == SnapshotLimits.USUAL_TXNS;
        int maxTxns = isDefault ? Math.max(limits.txns(), znodes / ZNODES_PER_TXN) : limits.txns();
        int half = Math.max(1, maxTxns / 2);
        txnsLeft = (long) half + random.nextInt(half);
        bytesLimit = Long.MAX_VALUE;
        if (limits.bytes() > 0) {
            long halfBytes = Math.max(1, limits.bytes() / 2);
            bytesLimit = loggedBytes + halfBytes + random.nextLong(halfBytes);
        }
    }
}
