package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The zxids that a server has applied since it began to serve. Tracked independently of {@link TxnHistory}, so that
/// each detects mistakes in the other. I-TOTAL-ORDER, I-LOCAL-PRIMARY, I-GLOBAL-PRIMARY.
final class AppliedSequence {
    private final List<Zxid> zxids = new ArrayList<>();
    private boolean open;
    private Zxid base = Zxid.ZERO;

    /// Starts a sequence on top of the history that ends at `zxid`.
    void begin(Zxid zxid) {
        base = zxid;
        zxids.clear();
        open = true;
    }

    void end() {
        open = false;
        zxids.clear();
    }

    /// Whether the server is serving.
    boolean isOpen() {
        return open;
    }

    Zxid last() {
        return zxids.isEmpty() ? base : zxids.getLast();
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
        zxids.add(zxid);
    }

    /// Whether `zxid` was applied. Any zxid up to the start of the sequence counts as applied.
    boolean has(Zxid zxid) {
        return zxid.isAtMost(base) || Collections.binarySearch(zxids, zxid) >= 0;
    }
}
