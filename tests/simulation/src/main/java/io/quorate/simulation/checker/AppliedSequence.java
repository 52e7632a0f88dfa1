package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.simulation.report.Guarantee;
import java.util.Arrays;

/// The zxids that a server has applied since it began to serve. Tracked independently of {@link TxnHistory}, so that
/// each detects mistakes in the other. I-TOTAL-ORDER, I-LOCAL-PRIMARY, I-GLOBAL-PRIMARY.
final class AppliedSequence {
    private static final int INITIAL_CAPACITY = 64;

    private long[] zxids = new long[INITIAL_CAPACITY];
    private int length;
    private boolean open;
    private Zxid base = Zxid.ZERO;

    /// Starts a sequence on top of the history that ends at `zxid`.
    void begin(Zxid zxid) {
        base = zxid;
        length = 0;
        open = true;
    }

    void end() {
        open = false;
        length = 0;
    }

    /// Whether the server is serving.
    boolean isOpen() {
        return open;
    }

    Zxid last() {
        return length == 0 ? base : new Zxid(zxids[length - 1]);
    }

    void add(TrackedServer server, Zxid zxid) {
        Zxid before = last();
        if (zxid.epoch() < before.epoch()) {
            throw Guarantee.I_GLOBAL_PRIMARY.violation("server %s applies %s after %s", server, zxid, before);
        }
        if (zxid.isAtMost(before)) {
            throw Guarantee.I_TOTAL_ORDER.violation("server %s applies %s after %s", server, zxid, before);
        }
        if (!zxid.follows(before)) {
            throw Guarantee.I_LOCAL_PRIMARY.violation(
                    "server %s applies %s after %s, skipping earlier proposals of its leader", server, zxid, before);
        }
        if (length == zxids.length) {
            zxids = Arrays.copyOf(zxids, 2 * length);
        }
        zxids[length++] = zxid.value();
    }

    /// Whether `zxid` was applied. Any zxid up to the start of the sequence counts as applied.
    boolean has(Zxid zxid) {
        return zxid.isAtMost(base) || Arrays.binarySearch(zxids, 0, length, zxid.value()) >= 0;
    }
}
