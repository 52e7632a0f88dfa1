package io.quorate.replica.state;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.replica.Recovered;
import io.quorate.tree.Applied;
import io.quorate.tree.RecentChanges;
import io.quorate.tree.Tree;
import io.quorate.zab.synchronization.RecentTxns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// This server's history: what is on disk, what is on its way there, and the tree it adds up to.
///
/// Two rules live here. Nothing is applied that is not durable on this server. And what the server
/// reports as the end of its history is what is durable, never what it has merely heard of.
public final class History {
    /// A txn in the log that is not applied yet; the leader has computed its effect when it was proposed.
    private record Entry(LoggedTxn txn, @Nullable Applied applied) {}

    private final RecentTxns recent;
    private final RecentChanges recentChanges;
    private final ArrayDeque<Entry> pending = new ArrayDeque<>();

    private Tree tree;
    private Zxid lastLogged;
    private Zxid durable;
    private long loggedBytes;
    private long acceptedEpoch;
    private long currentEpoch;

    /// Orders to the storage whose answer has not come: epochs, cuts, installations.
    private int unanswered;

    /// How many of them are cuts or installations.
    private int rewritings;

    private long answers;

    /// What takes the place of everything once it is on disk; null most of the time.
    private @Nullable Tree replacement;

    History(Recovered recovered, RecentTxns recent, long watchHistoryBytes) {
        tree = recovered.tree();
        this.recent = recent;
        recentChanges = new RecentChanges(watchHistoryBytes, tree.zxid());
        recovered.recent().forEach(recent::add);
        lastLogged = tree.zxid();
        durable = lastLogged;
        acceptedEpoch = recovered.acceptedEpoch();
        currentEpoch = recovered.currentEpoch();
    }

    /// The state after everything applied.
    public Tree tree() {
        return tree;
    }

    /// The state after everything in the log, durable or not: what the next txn will meet.
    public Tree preparedTree() {
        Entry last = pending.peekLast();
        return last == null || last.applied() == null ? tree : last.applied().tree();
    }

    public RecentTxns recent() {
        return recent;
    }

    /// What the txns applied of late have changed.
    public RecentChanges recentChanges() {
        return recentChanges;
    }

    public Zxid lastLogged() {
        return lastLogged;
    }

    /// Of all txns appended since the start.
    public long loggedBytes() {
        return loggedBytes;
    }

    public Zxid durable() {
        return durable;
    }

    public long acceptedEpoch() {
        return acceptedEpoch;
    }

    public long currentEpoch() {
        return currentEpoch;
    }

    /// Whether the storage has answered every order apart from txns.
    public boolean isAnswered() {
        return unanswered == 0;
    }

    /// Whether the disk has answered everything: only then does this server know where its history ends.
    public boolean isQuiet() {
        return unanswered == 0 && durable.equals(lastLogged);
    }

    /// Whether the disk is writing or loading a whole state. That takes as long as the state is large.
    boolean isRewriting() {
        return rewritings > 0;
    }

    /// How many flushes and saved epochs the disk has reported.
    long answers() {
        return answers;
    }

    /// Whether everything up to `zxid` is durable, and every order to the storage has been answered.
    public boolean isDurable(Zxid zxid) {
        return unanswered == 0 && zxid.isAtMost(durable);
    }

    /// The txns that are logged and not applied, oldest first.
    public List<LoggedTxn> pending() {
        List<LoggedTxn> txns = new ArrayList<>(pending.size());
        pending.forEach(entry -> txns.add(entry.txn()));
        return txns;
    }

    // ---- orders to the storage

    public void append(LoggedTxn txn, @Nullable Applied applied, Effects effects) {
        if (!txn.zxid().follows(lastLogged)) {
            throw Invariant.broken("%s must follow %s in the log", txn, lastLogged);
        }
        pending.addLast(new Entry(txn, applied));
        lastLogged = txn.zxid();
        loggedBytes += txn.encoded().length;
        effects.add(new Effect.Append(txn));
    }

    public void saveEpochs(long accepted, long current, Effects effects) {
        Invariant.check(
                accepted >= acceptedEpoch && current >= currentEpoch && current <= accepted,
                "epochs must not go back: accepted %s to %s, current %s to %s",
                acceptedEpoch,
                accepted,
                currentEpoch,
                current);
        unanswered++;
        effects.add(new Effect.SaveEpochs(accepted, current));
    }

    /// Nothing may be appended until the storage has answered.
    public void truncate(Zxid end, Effects effects) {
        Invariant.check(pending.isEmpty() && end.isAtMost(lastLogged), "cannot cut %s behind %s", lastLogged, end);
        unanswered++;
        rewritings++;
        effects.add(new Effect.TruncateLog(end));
    }

    public void install(Tree received, Effects effects) {
        unanswered++;
        rewritings++;
        become(received);
        effects.add(new Effect.InstallSnapshot(received));
    }

    private void become(Tree other) {
        pending.clear();
        recent.clear();
        tree = other;
        recentChanges.restart(tree.zxid());
        lastLogged = tree.zxid();
    }

    /// Has `restored` take the place of everything. Until that is durable all is as it was, and nothing may be
    /// appended.
    public void replace(Tree restored, Effects effects) {
        Invariant.check(restored.zxid().isAfter(lastLogged), "%s must come after %s", restored, lastLogged);
        unanswered++;
        rewritings++;
        replacement = restored;
        effects.add(new Effect.ReplaceState(restored));
    }

    // ---- answers of the storage

    public void flushed(Zxid zxid) {
        answers++;
        durable = zxid;
    }

    public void epochsSaved(long accepted, long current) {
        answers++;
        unanswered--;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    public void truncated(Tree reloaded, List<LoggedTxn> txns) {
        rewritings--;
        unanswered--;
        recent.clear();
        txns.forEach(recent::add);
        tree = reloaded;
        recentChanges.restart(tree.zxid());
        lastLogged = reloaded.zxid();
        durable = lastLogged;
    }

    public void truncationRefused() {
        rewritings--;
        unanswered--;
    }

    public void installed(Zxid zxid) {
        rewritings--;
        unanswered--;
        durable = zxid;
        if (replacement != null) {
            become(replacement);
            recentChanges.rewrittenAt(zxid);
            replacement = null;
        }
    }

    // ---- applying

    /// Applies what is durable up to `committed`, in order.
    ///
    /// @param before hears of each txn when nothing that clients can read shows it yet
    public void apply(Zxid committed, Consumer<Zxid> before, BiConsumer<LoggedTxn, Applied> observer) {
        while (!pending.isEmpty()) {
            Entry entry = pending.getFirst();
            Zxid zxid = entry.txn().zxid();
            if (zxid.isAfter(committed) || zxid.isAfter(durable)) {
                return;
            }
            before.accept(zxid);
            pending.removeFirst();
            Applied applied = entry.applied() != null
                    ? entry.applied()
                    : tree.apply(entry.txn().header(), entry.txn().txn());
            tree = applied.tree();
            recent.add(entry.txn());
            recentChanges.add(zxid, applied.changes());
            observer.accept(entry.txn(), applied);
        }
    }

    /// Takes the durable but uncommitted end of the log for history, as a restart would: whoever leads
    /// next decides.
    public void adoptLog() {
        Invariant.check(isQuiet(), "the log must be flushed before it is adopted");
        apply(lastLogged, zxid -> {}, (txn, applied) -> {});
    }

    /// What was remembered so far was not what others had at these zxids.
    public void forgetDigests() {
        tree = tree.withoutPastDigests();
    }

    /// Shows the configuration to clients under `/zookeeper/config`; local to each server, not a txn.
    void showConfig(String text, long version, long wallMillis) {
        Invariant.check(
                pending.stream().allMatch(entry -> entry.applied() == null),
                "the configuration node must not change below txns whose effect is computed already");
        tree = tree.withConfig(text, version, wallMillis);
    }
}
