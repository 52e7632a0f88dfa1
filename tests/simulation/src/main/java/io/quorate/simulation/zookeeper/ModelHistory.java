package io.quorate.simulation.zookeeper;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Recovered;
import io.quorate.tree.Tree;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/// The in-memory history of a model, and its pending storage commands.
final class ModelHistory {
    private final Consumer<Effect> effects;
    private final int recentTxns;
    private final ModelLimits limits;
    private final ArrayDeque<LoggedTxn> pending = new ArrayDeque<>();
    private final ArrayDeque<LoggedTxn> recent = new ArrayDeque<>();
    private Tree tree;
    private Tree prepared;
    private Zxid lastHeard;
    private Zxid ordered;
    private Zxid durable;
    private long acceptedEpoch;
    private long currentEpoch;
    private int unanswered;

    ModelHistory(Recovered recovered, int recentTxns, ModelLimits limits, Consumer<Effect> effects) {
        this.effects = effects;
        this.recentTxns = recentTxns;
        this.limits = limits;
        tree = recovered.tree();
        limits.load(tree);
        prepared = tree;
        lastHeard = tree.zxid();
        ordered = lastHeard;
        durable = lastHeard;
        acceptedEpoch = recovered.acceptedEpoch();
        currentEpoch = recovered.currentEpoch();
        recent.addAll(recovered.recent());
    }

    Tree tree() {
        return tree;
    }

    /// The tree after all proposals.
    Tree prepared() {
        return prepared;
    }

    List<LoggedTxn> recent() {
        return List.copyOf(recent);
    }

    List<LoggedTxn> pending() {
        return List.copyOf(pending);
    }

    /// The last proposed zxid.
    Zxid last() {
        return lastHeard;
    }

    Zxid durable() {
        return durable;
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    boolean isQuiet() {
        return unanswered == 0 && durable.equals(ordered);
    }

    // ---- storage commands

    void append(LoggedTxn txn) {
        remember(txn);
        ordered = txn.zxid();
        effects.accept(new Effect.Append(txn));
    }

    /// Adds a txn in memory without logging it.
    void remember(LoggedTxn txn) {
        pending.add(txn);
        lastHeard = txn.zxid();
        prepared = prepared.apply(txn.header(), txn.txn()).tree();
    }

    void saveEpochs(long accepted, long current) {
        unanswered++;
        effects.accept(new Effect.SaveEpochs(accepted, current));
    }

    void truncate(Zxid end) {
        unanswered++;
        effects.accept(new Effect.TruncateLog(end));
    }

    void install(Tree received) {
        unanswered++;
        replace(received, List.of());
        ordered = tree.zxid();
        effects.accept(new Effect.InstallSnapshot(received));
    }

    /// Writes the in-memory tree as a snapshot that replaces the history on disk.
    void installOwn() {
        Invariant.check(pending.isEmpty(), "only committed txns may be written");
        unanswered++;
        ordered = tree.zxid();
        effects.accept(new Effect.InstallSnapshot(tree));
    }

    // ---- storage results

    void flushed(Zxid zxid) {
        durable = zxid;
    }

    void epochsSaved(long accepted, long current) {
        unanswered--;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    void truncated(Tree loaded, List<LoggedTxn> txns) {
        unanswered--;
        replace(loaded, txns);
        ordered = tree.zxid();
        durable = ordered;
    }

    void truncationRefused() {
        unanswered--;
    }

    void installed(Zxid zxid) {
        unanswered--;
        durable = zxid;
    }

    private void replace(Tree now, List<LoggedTxn> txns) {
        limits.load(now);
        pending.clear();
        recent.clear();
        recent.addAll(txns);
        tree = now;
        prepared = now;
        lastHeard = now.zxid();
    }

    // ---- applying txns

    /// Applies all txns up to `zxid`, even if they are not durable locally.
    void commit(Zxid zxid, Consumer<LoggedTxn> observer) {
        while (!pending.isEmpty() && pending.getFirst().zxid().isAtMost(zxid)) {
            LoggedTxn txn = pending.removeFirst();
            limits.apply(txn.txn());
            tree = tree.apply(txn.header(), txn.txn()).tree();
            recent.add(txn);
            if (recent.size() > recentTxns) {
                recent.removeFirst();
            }
            observer.accept(txn);
        }
        if (pending.isEmpty()) {
            prepared = tree;
        }
    }

    /// Applies all pending txns, committed or not.
    void adopt() {
        commit(lastHeard, _ -> {});
    }

    /// Drops the pending txns and treats the tree as durable, although the disk has lost writes.
    void takeForLogged() {
        pending.clear();
        prepared = tree;
        lastHeard = tree.zxid();
        ordered = lastHeard;
        durable = lastHeard;
        unanswered = 0;
    }

    void changeTree(Tree changed) {
        tree = changed;
        prepared = changed;
    }
}
