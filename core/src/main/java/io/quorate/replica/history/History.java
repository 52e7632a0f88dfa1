package io.quorate.replica.history;

import io.quorate.model.Invariant;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.SessionMove;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.step.Outbox;
import io.quorate.tree.Applied;
import io.quorate.tree.MemoryCost;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeDraft;
import io.quorate.zab.synchronization.RecentTxns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// This server's history: the logged txns, their durability, and the tree that results from them.
///
/// The tree may be ahead of this server's disk, but only by txns that a quorum has. The last zxid that the server
/// reports to others is durable, not merely received.
public final class History {
    /// A txn that is logged but not applied. On the leader, `applied` is the result computed for the proposal.
    private record Entry(LoggedTxn txn, @Nullable Applied applied) {}

    /// What a queued txn takes beside its bytes, as the storage queue counts it.
    private static final int TXN_OVERHEAD_BYTES = 512;

    private final Outbox outbox;
    private final RecentTxns recent;
    private final ArrayDeque<Entry> pending = new ArrayDeque<>();
    private final ArrayDeque<LoggedTxn> unflushed = new ArrayDeque<>();

    /// Lets the txns of a batch share their pages: on the leader when they are proposed, elsewhere when applied.
    private final TreeDraft draft = new TreeDraft();

    private final LastWrite lastWrite = new LastWrite();

    private Tree tree;
    private Zxid lastLogged;
    private Zxid durable;

    /// No applied txn after this one is a {@link SessionMove}.
    private Zxid lastMove;

    private long loggedBytes;
    private long addedBytes;
    private long unflushedBytes;
    private long acceptedEpoch;
    private long currentEpoch;

    /// The number of incomplete storage commands other than appends: epoch saves, truncations and snapshot installs.
    private int pendingCommands;

    /// The number of those commands that are truncations or snapshot installs.
    private int pendingRewrites;

    private long completions;

    /// The restored tree while it is being written; otherwise null.
    private @Nullable Tree replacement;

    /// Leads from an earlier tree towards the current one. Null after an election without pending txns.
    private @Nullable UncommittedTail tail;

    private Zxid newestRestored = Zxid.UNKNOWN;
    private Zxid restoredAt = Zxid.ZERO;

    public History(Recovered recovered, RecentTxns recent, Outbox outbox) {
        this.outbox = outbox;
        tree = recovered.tree();
        this.recent = recent;
        recovered.recent().forEach(recent::add);
        lastWrite.reset(tree, recovered.recent());
        lastLogged = tree.zxid();
        durable = lastLogged;
        lastMove = lastLogged;
        acceptedEpoch = recovered.acceptedEpoch();
        currentEpoch = recovered.currentEpoch();
    }

    /// The state after all applied txns. It must be {@linkplain Tree#seal sealed} before another thread gets it.
    public Tree tree() {
        return tree;
    }

    /// On the leader, the state after all logged txns, durable or not. The next write is validated against it.
    public Tree preparedTree() {
        return draft.open(newestTree());
    }

    /// The content of {@link #preparedTree}, for reading only, which costs no allocation.
    public Tree newestTree() {
        Entry last = pending.peekLast();
        return last == null || last.applied() == null ? tree : last.applied().tree();
    }

    /// The znodes of the newest state will probably be read after later txns: a batch has ended, and so a commit is
    /// likely to end here, or a read waits for the last proposal. This affects only speed.
    public void keepNewestState() {
        draft.seal();
    }

    public RecentTxns recent() {
        return recent;
    }

    /// The zxid at which this server has last replaced its tree with a restored one; zero if it never has.
    public Zxid restoredAt() {
        return restoredAt;
    }

    public Zxid lastLogged() {
        return lastLogged;
    }

    /// The last logged txn in which a client has changed a znode, and the size. It may visit every znode once.
    public Holding holding() {
        return lastWrite.in(tree);
    }

    /// The last applied txn that may have moved a session. After a start or a snapshot, that is any txn up to then.
    public Zxid lastMove() {
        return lastMove;
    }

    /// The sender of a snapshot knows that none of its txns after `zxid` has moved a session.
    public void setLastMove(Zxid zxid) {
        if (zxid.isAtMost(lastMove)) {
            lastMove = zxid;
        }
    }

    /// The total size of all txns appended since startup.
    public long loggedBytes() {
        return loggedBytes;
    }

    /// An upper estimate of the memory that those txns have added to the trees.
    public long addedBytes() {
        return addedBytes;
    }

    public Zxid durable() {
        return durable;
    }

    /// The last txn that is both applied and durable. The log files end here or later; the cache has the rest.
    public Zxid appliedAndDurable() {
        return Zxid.min(tree.zxid(), durable);
    }

    public long acceptedEpoch() {
        return acceptedEpoch;
    }

    public long currentEpoch() {
        return currentEpoch;
    }

    /// Whether all storage commands other than appends have completed.
    public boolean hasNoPendingCommands() {
        return pendingCommands == 0;
    }

    /// Whether all storage commands have completed. Only then is the end of the durable history certain.
    public boolean isIdle() {
        return pendingCommands == 0 && durable.equals(lastLogged);
    }

    /// Whether a whole snapshot is being written or loaded, which takes time in proportion to its size.
    public boolean isRewriting() {
        return pendingRewrites > 0;
    }

    /// The memory of the txns that wait for the disk.
    public long backlogBytes() {
        return unflushedBytes + (long) TXN_OVERHEAD_BYTES * unflushed.size();
    }

    /// The number of results that storage has reported.
    public long completions() {
        return completions;
    }

    /// Whether all txns up to `zxid` are durable, and all commands other than appends have completed.
    public boolean isDurable(Zxid zxid) {
        return pendingCommands == 0 && zxid.isAtMost(durable);
    }

    /// The txns that are logged and not applied, oldest first.
    public List<LoggedTxn> pending() {
        List<LoggedTxn> txns = new ArrayList<>(pending.size());
        pending.forEach(entry -> txns.add(entry.txn()));
        return txns;
    }

    // ---- storage commands

    public void append(LoggedTxn txn, @Nullable Applied applied) {
        if (!txn.zxid().follows(lastLogged)) {
            throw Invariant.violation("%s must follow %s in the log", txn, lastLogged);
        }
        pending.addLast(new Entry(txn, applied));
        lastLogged = txn.zxid();
        lastWrite.onLogged(txn);
        loggedBytes += txn.encoded().length;
        addedBytes += MemoryCost.addedBy(txn);
        unflushed.addLast(txn);
        unflushedBytes += txn.encoded().length;
        outbox.emit(new Effect.Append(txn));
    }

    public void saveEpochs(long accepted, long current) {
        Invariant.check(
                accepted >= acceptedEpoch && current >= currentEpoch && current <= accepted,
                "epochs must not decrease: accepted %s to %s, current %s to %s",
                acceptedEpoch,
                accepted,
                currentEpoch,
                current);
        pendingCommands++;
        outbox.emit(new Effect.SaveEpochs(accepted, current));
    }

    /// Frees the memory of the tree for one that is about to be received or loaded. The files stay. Until that tree
    /// has arrived, or the old one has been {@linkplain #reload reloaded}, only its {@link Tree#outline} is left.
    public void unload() {
        Invariant.check(pending.isEmpty(), "the tree is needed for the txns up to %s", lastLogged);
        // The first call searches the znodes, which the outline lacks.
        var _ = holding();
        draft.close();
        tail = null;
        tree = tree.outline();
    }

    /// Loads the tree from the files again, as a truncation does.
    public void reload() {
        truncate(lastLogged);
    }

    /// Whether a truncation after `end` must load the tree from the files.
    public boolean needsFilesFor(Zxid end) {
        return stateAt(end) == null;
    }

    /// Truncates the log after `end`. Nothing may be appended until the command has completed.
    public void truncate(Zxid end) {
        Invariant.check(
                pending.isEmpty() && end.isAtMost(lastLogged),
                "cannot truncate a log that ends at %s to %s",
                lastLogged,
                end);
        pendingCommands++;
        pendingRewrites++;
        outbox.emit(new Effect.TruncateLog(end, stateAt(end)));
    }

    private Event.@Nullable LogTruncated stateAt(Zxid end) {
        Tree earlier = tail == null ? null : tail.treeAt(end);
        return earlier == null
                ? null
                : new Event.LogTruncated(
                        earlier,
                        recent.after(Zxid.UNKNOWN).stream()
                                .filter(txn -> txn.zxid().isAtMost(end))
                                .toList());
    }

    /// @param keepsFiles whether only the operator may delete the old files
    public void install(Tree received, boolean keepsFiles) {
        pendingCommands++;
        pendingRewrites++;
        resetTo(received);
        outbox.emit(keepsFiles ? new Effect.ReplaceState(received) : new Effect.InstallSnapshot(received));
    }

    /// Sets all files aside, and accepts `epoch` in place of their epochs.
    public void discard(long epoch) {
        install(Tree.initial(), true);
        acceptedEpoch = 0;
        currentEpoch = 0;
        pendingCommands++;
        outbox.emit(new Effect.ResetEpochs(epoch));
    }

    private void resetTo(Tree other) {
        pending.clear();
        unflushed.clear();
        unflushedBytes = 0;
        recent.clear();
        draft.close();
        lastWrite.reset(other, List.of());
        tail = null;
        tree = other;
        lastLogged = tree.zxid();
        lastMove = lastLogged;
    }

    /// Replaces the whole state with `restored` once that is durable. Nothing may be appended until then.
    ///
    /// @param newest the highest zxid in the snapshot; the next epoch will be higher
    public void replace(Tree restored, Zxid newest) {
        Invariant.check(restored.zxid().isAfter(lastLogged), "%s must come after %s", restored, lastLogged);
        newestRestored = newest;
        if (newest.epoch() > Math.max(acceptedEpoch, restored.zxid().epoch())) {
            saveEpochs(newest.epoch(), currentEpoch);
        }
        pendingCommands++;
        pendingRewrites++;
        replacement = restored;
        outbox.emit(new Effect.ReplaceState(restored.seal()));
    }

    /// Whether a restore has brought znodes whose zxids are after the end of this history.
    public boolean endsBeforeRestoredZnodes() {
        return newestRestored.isAfter(lastLogged);
    }

    // ---- storage completions

    public void onFlushed(Zxid zxid) {
        completions++;
        durable = zxid;
        while (!unflushed.isEmpty() && unflushed.getFirst().zxid().isAtMost(zxid)) {
            unflushedBytes -= unflushed.removeFirst().encoded().length;
        }
        cacheWhatTheFilesLack();
    }

    private void cacheWhatTheFilesLack() {
        int ahead = unflushed.size() - pending.size();
        // The txn before them shows where they continue a learner's history.
        recent.keepAtLeast(ahead > 0 ? ahead + 1 : 0);
    }

    public void onEpochsSaved(long accepted, long current) {
        completions++;
        pendingCommands--;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    public void onTruncated(Tree reloaded, List<LoggedTxn> txns) {
        completions++;
        pendingRewrites--;
        pendingCommands--;
        recent.clear();
        txns.forEach(recent::add);
        draft.close();
        tree = reloaded;
        tail = null;
        lastWrite.reset(tree, txns);
        lastLogged = reloaded.zxid();
        durable = lastLogged;
    }

    public void onTruncationRefused(Zxid end) {
        Invariant.check(!tree.isOutline() || !end.equals(lastLogged), "the files do not lead to %s any more", tree);
        completions++;
        pendingRewrites--;
        pendingCommands--;
    }

    public void onSnapshotInstalled(Zxid zxid) {
        completions++;
        pendingRewrites--;
        pendingCommands--;
        durable = zxid;
        if (replacement != null) {
            resetTo(replacement);
            restoredAt = zxid;
            replacement = null;
        }
    }

    // ---- applying

    /// Applies the txns up to `committed`, in order. A quorum must have those that are not durable here.
    ///
    /// @param before called with each zxid before its txn becomes visible to clients
    public void apply(Zxid committed, Consumer<Zxid> before, BiConsumer<LoggedTxn, Applied> onApplied) {
        while (!pending.isEmpty()) {
            Entry entry = pending.getFirst();
            Zxid zxid = entry.txn().zxid();
            if (zxid.isAfter(committed)) {
                return;
            }
            before.accept(zxid);
            pending.removeFirst();
            Applied applied = entry.applied() != null
                    ? entry.applied()
                    : draft.open(tree).apply(entry.txn().header(), entry.txn().txn());
            tree = applied.tree();
            cacheWhatTheFilesLack();
            recent.add(entry.txn());
            if (SessionMove.isLoggedBy(entry.txn())) {
                lastMove = zxid;
            }
            onApplied.accept(entry.txn(), applied);
        }
    }

    /// Applies the uncommitted txns at the end of the log, as a restart would. The next leader commits or
    /// truncates them.
    public void applyWholeLog(BiConsumer<LoggedTxn, Applied> onApplied) {
        Invariant.check(isIdle(), "the log must be flushed before it is adopted");
        if (tail == null && !pending.isEmpty()) {
            tail = new UncommittedTail(tree.seal(), pending());
        }
        apply(lastLogged, zxid -> {}, onApplied);
    }

    /// A leader has committed all applied txns.
    public void onEstablished() {
        tail = null;
    }

    /// Discards the past digests, which after a fuzzy snapshot differ from those of other servers.
    public void clearPastDigests() {
        tree = tree.withoutPastDigests();
    }

    /// Writes the configuration to `/zookeeper/config`. Each server does this locally, without a txn.
    public void writeConfigNode(String text, long version, long wallMillis) {
        Invariant.check(
                pending.stream().allMatch(entry -> entry.applied() == null),
                "the configuration node must not change while prepared txns are pending");
        if (!tree.isOutline()) {
            tree = tree.withConfig(text, version, wallMillis);
        }
    }
}
