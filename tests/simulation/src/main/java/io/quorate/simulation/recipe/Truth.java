package io.quorate.simulation.recipe;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Applied;
import io.quorate.tree.Change;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The committed state: the newest that any server has served. It advances txn by txn, before a client can see it.
final class Truth implements SimulationListener {
    /// One committed txn.
    record Commit(LoggedTxn txn, Tree before, Tree after, List<Change> changes) {
        SessionId session() {
            return txn.header().session();
        }
    }

    private record Proposal(LoggedTxn txn, Zxid previous) {}

    private final Journal journal;
    private final Map<Zxid, Proposal> proposals = new HashMap<>();
    private final Map<String, Long> lastChanges = new HashMap<>();
    private final Map<String, Long> lastChangesInTree = new HashMap<>();
    private final List<Consumer<Commit>> listeners = new ArrayList<>();
    private Tree tree = Tree.initial();

    Truth(Journal journal) {
        this.journal = journal;
    }

    void onCommit(Consumer<Commit> listener) {
        listeners.add(listener);
    }

    Tree tree() {
        return tree;
    }

    Iterable<Znode> children(String path) {
        Znode parent = tree.find(path);
        return parent == null ? List.of() : parent.childZnodes();
    }

    /// The zxid of the last txn that has changed the znode or one of its children; 0 if there is none.
    long lastChange(String path) {
        return lastChanges.getOrDefault(path, 0L);
    }

    /// Like {@link #lastChange}, for all descendants. The path is not the root.
    long lastChangeInTree(String path) {
        return lastChangesInTree.getOrDefault(path, 0L);
    }

    static String text(byte @Nullable [] data) {
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }

    static String parent(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append(LoggedTxn txn) && !proposals.containsKey(txn.zxid())) {
                // The leader is the first to append a txn, and begins an epoch with all earlier txns applied.
                Zxid zxid = txn.zxid();
                Zxid previous = zxid.counter() == 1 ? server.tree().zxid() : new Zxid(zxid.value() - 1);
                proposals.put(zxid, new Proposal(txn, previous));
            }
        }
        if (server.tree().zxid().value() > tree.zxid().value()
                && server.status().serving()) {
            advanceTo(server.tree().zxid());
            if (!tree.digest().equals(server.tree().digest())) {
                throw Guarantee.I_STATE.violation("server %s has %s, expected %s", server.id(), server.tree(), tree);
            }
        }
    }

    private void advanceTo(Zxid zxid) {
        Deque<LoggedTxn> txns = new ArrayDeque<>();
        for (Zxid at = zxid; !at.equals(tree.zxid()); ) {
            Proposal proposal = proposals.get(at);
            if (proposal == null) {
                throw Guarantee.I_PREFIX.violation("%s is served, but does not follow %s", zxid, tree.zxid());
            }
            txns.push(proposal.txn());
            at = proposal.previous();
        }
        txns.forEach(this::apply);
    }

    private void apply(LoggedTxn txn) {
        Applied applied = tree.apply(txn.header(), txn.txn());
        Commit commit = new Commit(txn, tree, applied.tree(), applied.changes());
        tree = applied.tree();
        for (Change change : commit.changes()) {
            lastChanges.put(change.path(), txn.zxid().value());
            for (String top = change.path(); top.length() > 1; top = parent(top)) {
                lastChangesInTree.put(top, txn.zxid().value());
            }
            lastChanges.put(parent(change.path()), txn.zxid().value());
        }
        if (!commit.changes().isEmpty() || txn.txn() instanceof Txn.CloseSession) {
            List<Change> changes = commit.changes();
            journal.note(
                    "COMMIT",
                    () -> "%s %s by %s: %s"
                            .formatted(
                                    txn.zxid(),
                                    txn.txn().type(),
                                    txn.header().session(),
                                    changes.stream()
                                            .map(change -> change.type() + " " + change.path())
                                            .toList()));
        }
        listeners.forEach(listener -> listener.accept(commit));
    }
}
