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
    private Zxid lastProposed;
    private Zxid lastAppended;
    private Zxid durable;
    private long acceptedEpoch;
    private long currentEpoch;
    private int pendingCommands;

    ModelHistory(Recovered recovered, int recentTxns, ModelLimits limits, Consumer<Effect> effects) {
        this.effects = effects;
        this.recentTxns = recentTxns;
        this.limits = limits;
        tree = recovered.tree();
        limits.load(tree);
        prepared = tree;
        lastProposed = tree.zxid();
        lastAppended = lastProposed;
        durable = lastProposed;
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
        return lastProposed;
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

    boolean isDiskIdle() {
        return pendingCommands == 0 && durable.equals(lastAppended);
    }

    // ---- storage commands

    void append(LoggedTxn txn) {
        remember(txn);
        lastAppended = txn.zxid();
        effects.accept(new Effect.Append(txn));
    }

    /// Adds a txn in memory without logging it.
    void remember(LoggedTxn txn) {
        pending.add(txn);
        lastProposed = txn.zxid();
        prepared = prepared.apply(txn.header(), txn.txn()).tree();
    }

    void saveEpochs(long accepted, long current) {
        pendingCommands++;
        effects.accept(new Effect.SaveEpochs(accepted, current));
    }

    void truncate(Zxid end) {
        pendingCommands++;
        effects.accept(new Effect.TruncateLog(end));
    }

    void install(Tree received) {
        pendingCommands++;
        replace(received, List.of());
        lastAppended = tree.zxid();
        effects.accept(new Effect.InstallSnapshot(received));
    }

    /// Writes the in-memory tree as a snapshot that replaces the history on disk.
    void installOwn() {
        Invariant.check(pending.isEmpty(), "only committed txns may be written");
        pendingCommands++;
        lastAppended = tree.zxid();
        effects.accept(new Effect.InstallSnapshot(tree));
    }

    // ---- storage results

    void flushed(Zxid zxid) {
        durable = zxid;
    }

    void epochsSaved(long accepted, long current) {
        pendingCommands--;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    void truncated(Tree loaded, List<LoggedTxn> txns) {
        pendingCommands--;
        replace(loaded, txns);
        lastAppended = tree.zxid();
        durable = lastAppended;
    }

    void truncationRefused() {
        pendingCommands--;
    }

    void installed(Zxid zxid) {
        pendingCommands--;
        durable = zxid;
    }

    private void replace(Tree now, List<LoggedTxn> txns) {
        limits.load(now);
        pending.clear();
        recent.clear();
        recent.addAll(txns);
        tree = now;
        prepared = now;
        lastProposed = now.zxid();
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
        commit(lastProposed, _ -> {});
    }

    /// Drops the pending txns and treats the tree as durable, although the disk has lost writes.
    void pretendLogged() {
        pending.clear();
        prepared = tree;
        lastProposed = tree.zxid();
        lastAppended = lastProposed;
        durable = lastProposed;
        pendingCommands = 0;
    }

    void changeTree(Tree changed) {
        tree = changed;
        prepared = changed;
    }
}
