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

/// What a model has in memory of its history, and what it has ordered of its disk.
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

    /// After everything proposed.
    Tree prepared() {
        return prepared;
    }

    List<LoggedTxn> recent() {
        return List.copyOf(recent);
    }

    List<LoggedTxn> pending() {
        return List.copyOf(pending);
    }

    /// The end of what was proposed.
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

    // ---- orders

    void append(LoggedTxn txn) {
        remember(txn);
        ordered = txn.zxid();
        effects.accept(new Effect.Append(txn));
    }

    /// Without logging it.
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

    /// What is in memory becomes what is on disk.
    void installOwn() {
        Invariant.check(pending.isEmpty(), "only what is committed may be written");
        unanswered++;
        ordered = tree.zxid();
        effects.accept(new Effect.InstallSnapshot(tree));
    }

    // ---- answers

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

    // ----

    /// Applies up to `zxid`, whatever the own disk says.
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

    /// What is logged counts, committed or not; or what is in memory, logged or not.
    void adopt() {
        commit(lastHeard, _ -> {});
    }

    /// The disk has lost what was under way, and nobody minds.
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
