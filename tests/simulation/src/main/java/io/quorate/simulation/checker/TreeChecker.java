package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// I-STATE, I-DIGEST, I-ATOMIC-MULTI, I-RECOVERY: each server's tree equals the reference's tree at the same
/// zxid.
///
/// The digest, which covers everything but ACLs and sessions, is compared after every change. The whole tree is
/// compared after a start, after a truncation, on entering broadcast, periodically, and at the end.
final class TreeChecker implements SimulationListener {
    /// The number of tree changes between two full comparisons.
    private static final int FULL_COMPARISON_INTERVAL = 64;

    private final ReferenceStates states;
    private final RoleTracker roles;
    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Tree> seen = new HashMap<>();
    private long treeChanges;

    TreeChecker(ReferenceStates states, RoleTracker roles) {
        this.states = states;
        this.roles = roles;
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        Tree tree = recovered.tree();
        compareFully(Guarantee.I_RECOVERY, "server %s has loaded from its disk".formatted(server.id()), tree);
        Zxid end = null;
        for (LoggedTxn txn : recovered.recent()) {
            LoggedTxn known = states.find(txn.zxid());
            if (known == null || !Arrays.equals(known.encoded(), txn.encoded())) {
                throw Guarantee.I_RECOVERY.violation(
                        "server %s has %s in its log, but the proposed txn is %s", server.id(), txn, known);
            }
            end = txn.zxid();
        }
        if (end != null && !end.equals(tree.zxid())) {
            throw Guarantee.I_RECOVERY.violation(
                    "server %s has a log up to %s and a tree at %s", server.id(), end, tree.zxid());
        }
        seen.put(server.id(), tree);
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        seen.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        Tree tree = server.tree();
        boolean fully = event instanceof Event.LogTruncated || roles.hasEnteredBroadcast(server.id());
        Tree before = seen.put(server.id(), tree);
        if (tree == before && !fully) {
            return;
        }
        Zxid zxid = tree.zxid();
        if (roles.now(server.id()).broadcasting() && !states.isCommitted(zxid)) {
            throw Guarantee.I_STATE.violation(
                    "server %s serves a tree at %s, which is not committed; the last committed zxid is %s",
                    server.id(), zxid, states.last());
        }
        String messagePrefix = "server " + server.id() + " has";
        if (fully || (!tree.isOutline() && ++treeChanges % FULL_COMPARISON_INTERVAL == 0)) {
            compareFully(
                    event instanceof Event.LogTruncated ? Guarantee.I_RECOVERY : Guarantee.I_STATE,
                    messagePrefix,
                    tree);
        } else {
            compareDigest(Guarantee.I_STATE, messagePrefix, tree);
        }
        compareWithTxn(server, tree);
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        for (ServerView server : servers) {
            if (server.isUp()) {
                compareFully(Guarantee.I_STATE, "at the end, server %s has".formatted(server.id()), server.tree());
            }
        }
    }

    /// Compares the tree's digest with the digest in its last txn.
    private void compareWithTxn(ServerView server, Tree tree) {
        LoggedTxn txn = states.find(tree.zxid());
        if (txn == null) {
            return;
        }
        TxnDigest expected = txn.digest();
        if (expected != null && expected.version() == TxnDigest.VERSION && !expected.equals(tree.digest())) {
            throw Guarantee.I_DIGEST.violation(
                    "server %s has the digest 0x%x after %s, which carries 0x%x",
                    server.id(), tree.digest().treeDigest(), txn, expected.treeDigest());
        }
    }

    private void compareDigest(Guarantee invariant, String messagePrefix, Tree tree) {
        State state = known(invariant, messagePrefix, tree);
        if (tree.digest().treeDigest() != state.digest()) {
            throw differs(invariant, messagePrefix, tree, state);
        }
    }

    /// Compares the whole tree, not only the digest.
    ///
    /// @param messagePrefix the start of the failure message, which continues with "a tree"
    void compareFully(Guarantee invariant, String messagePrefix, Tree tree) {
        State state = known(invariant, messagePrefix, tree);
        if (TreeComparison.difference(tree, state) != null) {
            throw differs(invariant, messagePrefix, tree, state);
        }
    }

    private State known(Guarantee invariant, String messagePrefix, Tree tree) {
        State state = states.at(tree.zxid());
        if (state == null) {
            throw invariant.violation("%s a tree at %s, but no such txn was proposed", messagePrefix, tree.zxid());
        }
        return state;
    }

    private InvariantViolation differs(Guarantee invariant, String messagePrefix, Tree tree, State state) {
        String difference = TreeComparison.difference(tree, state);
        if (difference == null) {
            difference = "its digest is 0x%x and should be 0x%x"
                    .formatted(tree.digest().treeDigest(), state.digest());
        }
        boolean torn = isPartOfMulti(tree, states.find(tree.zxid())) || isPartOfMulti(tree, following(tree.zxid()));
        return (torn ? Guarantee.I_ATOMIC_MULTI : invariant)
                .violation("%s a wrong tree at %s: %s", messagePrefix, tree.zxid(), difference);
    }

    private @Nullable LoggedTxn following(Zxid zxid) {
        int index = states.countUpTo(zxid);
        return index < states.count() ? states.txn(index) : null;
    }

    /// Whether the tree contains some operations of a multi, but not all.
    private boolean isPartOfMulti(Tree tree, @Nullable LoggedTxn txn) {
        if (txn == null || !(txn.txn() instanceof Txn.Multi(List<Txn> members)) || !states.isCommitted(txn.zxid())) {
            return false;
        }
        int before = states.countUpTo(txn.zxid()) - 1;
        Zxid base = before == 0 ? Zxid.ZERO : states.txn(before - 1).zxid();
        long digest = tree.digest().treeDigest();
        if (digest == states.committedAt(base).digest()
                || digest == states.committedAt(txn.zxid()).digest()) {
            return false;
        }
        for (int size = 1; size < members.size(); size++) {
            Reference half = new Reference(new ReferenceSnapshot(states.committedAt(base), base));
            half.commit(txn.header(), new Txn.Multi(members.subList(0, size)));
            if (half.at(txn.zxid()).digest() == digest) {
                return true;
            }
        }
        return false;
    }
}
