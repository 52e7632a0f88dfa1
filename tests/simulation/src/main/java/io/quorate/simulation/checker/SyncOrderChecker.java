package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/// I-FIFO on one link of a leader: the reply to a forwarded sync follows the txns of the session's
/// earlier writes. The reply names no request, so a learner may match it by order. Quorate's
/// learners restore the order, which hides this fault from their clients.
final class SyncOrderChecker {
    private record Write(SessionId session, int cxid) {}

    /// @param writesBefore the number of writes that the link had forwarded before the sync
    private record Sync(SessionId session, int cxid, long writesBefore) {}

    /// The forwarded writes whose txn has not been sent on this link, each with its number.
    private final Map<Write, Long> unproposed = new HashMap<>();

    private final ArrayDeque<Sync> syncs = new ArrayDeque<>();
    private long writes;

    void onForward(PeerMessage.Forward forward) {
        if (forward.request().op() == OpCode.SYNC) {
            syncs.add(new Sync(forward.session(), forward.cxid(), writes));
        } else if (forward.cxid() > 0) {
            unproposed.put(new Write(forward.session(), forward.cxid()), writes++);
        }
    }

    void onTxnSent(LoggedTxn txn) {
        unproposed.remove(new Write(txn.header().session(), txn.header().cxid()));
    }

    void onSynced() {
        Sync sync = syncs.poll();
        if (sync == null) {
            throw Guarantee.I_MSG.violation("the leader answers a sync that its learner has not forwarded");
        }
        // The message names no write, so hash order cannot affect a run.
        unproposed.forEach((write, number) -> {
            if (number < sync.writesBefore() && write.session().equals(sync.session())) {
                throw Guarantee.I_FIFO.violation(
                        "the leader answers sync %s of session %s before it proposes an earlier write of that session",
                        sync.cxid(), sync.session());
            }
        });
    }
}
