package io.quorate.simulation.checker;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import java.util.List;

/// Compares the state that a server recovers with the writes that its storage had confirmed. I-DURABLE,
/// I-RECOVERY, I-EPOCH-PROMISE, I-LOG-CONTIGUOUS.
record RecoveryChecker(ProposalChecker proposals, Counters counters) {

    void recovered(TrackedServer server, Recovered recovered) {
        TxnHistory found = proposals.require(recovered.tree().zxid(), "recovers", server);
        AppliedChecker.checkTree(server, found, recovered.tree());
        checkRecent(server, found, recovered.recent());
        long accepted = recovered.acceptedEpoch();
        long current = recovered.currentEpoch();
        if (current > accepted || found.epoch() > current) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s recovers %s with accepted epoch %s, current epoch %s", server, found, accepted, current);
        }
        if (server.isDamaged()) {
            checkAfterDamage(server, found, recovered);
        } else {
            checkAgainstDisk(server, found, accepted, current);
        }
        server.disk.restarted(found, accepted, current);
    }

    /// After disk damage, a server may refuse to start or start without voting. If it votes, it must still have
    /// its history, unless only the others can know of the loss.
    private void checkAfterDamage(TrackedServer server, TxnHistory found, Recovered recovered) {
        DiskChecker undamaged = server.disk.undamaged();
        if (recovered.mayVote()
                && !server.looksNew
                && !undamaged.mayRecoverAfterDamage(found, recovered.acceptedEpoch(), recovered.currentEpoch())) {
            throw Guarantee.I_DURABLE.violation(
                    "server %s wants to vote with %s, accepted epoch %s, current epoch %s, "
                            + "but before it was damaged its disk held %s with %s, %s",
                    server,
                    found,
                    recovered.acceptedEpoch(),
                    recovered.currentEpoch(),
                    undamaged.history(),
                    undamaged.acceptedEpoch(),
                    undamaged.currentEpoch());
        }
        counters.count(recovered.mayVote() ? "recovery after damage" : "recovery without a vote");
    }

    private void checkAgainstDisk(TrackedServer server, TxnHistory found, long accepted, long current) {
        DiskChecker disk = server.disk;
        if (!disk.mayRecover(found)) {
            throw (found.contains(disk.history()) ? Guarantee.I_RECOVERY : Guarantee.I_DURABLE)
                    .violation(
                            "server %s recovers %s, but %s was durable and writes up to %s were pending",
                            server, found, disk.history(), disk.pendingHistory());
        }
        if (!disk.mayRecover(found, accepted, current)) {
            throw Guarantee.I_EPOCH_PROMISE.violation(
                    "server %s recovers %s with accepted epoch %s, current epoch %s, but its disk held %s with %s, %s",
                    server, found, accepted, current, disk.history(), disk.acceptedEpoch(), disk.currentEpoch());
        }
        if (found == disk.history()) {
            counters.count("recovery of the durable history");
        } else if (found.contains(disk.history())) {
            counters.count("recovery including pending writes");
        } else {
            counters.count("recovery of a truncated or replaced history");
        }
    }

    /// The recovered cache of recent txns must be a suffix of the history, without gaps.
    void checkRecent(TrackedServer server, TxnHistory found, List<LoggedTxn> recent) {
        TxnHistory at = found;
        for (LoggedTxn txn : recent.reversed()) {
            if (!at.zxid().equals(txn.zxid())) {
                throw Guarantee.I_LOG_CONTIGUOUS.violation(
                        "server %s loads a history that ends at %s, but its recent txns from %s have %s instead of %s",
                        server, found, recent.getFirst(), txn, at);
            }
            if (at.zxid().equals(Zxid.ZERO) || !at.endsWith(txn)) {
                throw Guarantee.I_INTEGRITY.violation(
                        "server %s loads %s, but the proposed txn is %s", server, txn, at.txn());
            }
            at = at.previous();
        }
    }
}
