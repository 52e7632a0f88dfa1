package io.quorate.simulation.checker;

import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import java.util.Collection;

/// Checks which history each server's tree corresponds to. I-PREFIX, I-AGREEMENT, I-TOTAL-ORDER,
/// I-GLOBAL-PRIMARY, I-NO-APPLY-AHEAD.
///
/// A txn counts as applied only while the server is serving. Before that, the tree mirrors the disk and may
/// contain txns that a leader truncates later.
record AppliedChecker(Collection<TrackedServer> servers, ProposalChecker proposals, CommitChecker commits) {

    /// Checks a server's tree after a step.
    void stepped(TrackedServer server, Event event, Tree tree) {
        TxnHistory before = server.applied;
        if (!tree.zxid().equals(before.zxid()) || event instanceof Event.LogTruncated) {
            TxnHistory now = proposals.require(tree.zxid(), "has a tree at", server);
            checkTree(server, now, tree);
            switch (event) {
                case Event.LogTruncated _ -> checkOnDisk(server, now);
                case Event.SnapshotReceived _ -> {
                    if (!server.disk.isInstalling(now)) {
                        checkOnDisk(server, now);
                    }
                }
                default -> advanced(server, before, now);
            }
            server.applied = now;
        }
        checkServing(server, before);
    }

    /// The digest of a tree must equal the digest of its history.
    static void checkTree(TrackedServer server, TxnHistory txnHistory, Tree tree) {
        long digest = tree.digest().treeDigest();
        if (digest != txnHistory.digest) {
            throw Guarantee.I_PREFIX.violation(
                    "the tree of server %s at %s has digest %s, but the leader's had %s",
                    server, txnHistory, Long.toHexString(digest), Long.toHexString(txnHistory.digest));
        }
    }

    private static void advanced(TrackedServer server, TxnHistory before, TxnHistory now) {
        if (now.epoch() < before.epoch()) {
            throw Guarantee.I_GLOBAL_PRIMARY.violation("server %s goes from %s back to %s", server, before, now);
        }
        if (before.contains(now)) {
            throw Guarantee.I_TOTAL_ORDER.violation("server %s goes from %s back to %s", server, before, now);
        }
        if (!now.contains(before)) {
            throw Guarantee.I_PREFIX.violation(
                    "server %s goes from %s to %s, which does not follow it", server, before, now);
        }
        if (!now.isCommitted() && !server.isBroadcasting()) {
            checkOnDisk(server, now);
        }
    }

    private static void checkOnDisk(TrackedServer server, TxnHistory now) {
        if (!server.appliesAhead && !server.disk.history().contains(now)) {
            throw Guarantee.I_NO_APPLY_AHEAD.violation(
                    "server %s has applied %s, which no quorum has, but its disk holds %s",
                    server, now, server.disk.history());
        }
    }

    // ---- serving servers

    private void checkServing(TrackedServer server, TxnHistory before) {
        AppliedSequence sequence = server.sequence;
        TxnHistory applied = server.applied;
        if (!server.isBroadcasting()) {
            sequence.end();
            return;
        }
        if (!sequence.isOpen()) {
            commits.commit(server, applied);
            sequence.begin(applied.zxid());
        } else if (!applied.zxid().equals(sequence.last())) {
            commits.commit(server, applied);
            for (TxnHistory next = commits.firstAfter(before); next != null && applied.contains(next); ) {
                sequence.add(server, next.zxid());
                next = commits.firstAfter(next);
            }
            checkAgreement(server, servers);
        }
    }

    /// Of any two serving servers, one must have applied all txns that the other has applied.
    static void checkAgreement(TrackedServer server, Collection<TrackedServer> servers) {
        AppliedSequence sequence = server.sequence;
        for (TrackedServer other : servers) {
            AppliedSequence others = other.sequence;
            if (other != server && others.isOpen() && !(sequence.has(others.last()) || others.has(sequence.last()))) {
                throw Guarantee.I_AGREEMENT.violation(
                        "server %s has applied %s and server %s has applied %s, but neither has applied both",
                        server, sequence.last(), other, others.last());
            }
        }
    }
}
