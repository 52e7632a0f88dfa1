package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Provides every state that a server may have: after each committed txn, and after uncommitted proposals,
/// which a server in an election also counts as its history.
///
/// A proposed txn has the same predecessor on every server. The first append of the txn therefore determines
/// its position.
final class ReferenceStates implements SimulationListener {
    private static final int MAX_FORKS = 16;

    private record Proposed(LoggedTxn txn, Zxid after) {}

    private final Reference reference;
    private final Zxid first;
    private final List<LoggedTxn> committed = new ArrayList<>();
    private final List<Zxid> committedZxids = new ArrayList<>();
    // These two are never iterated, so hash order cannot affect a run.
    private final Map<Zxid, Proposed> proposed = new HashMap<>();
    private final Map<ServerId, Zxid> ends = new HashMap<>();
    private final Map<Zxid, Reference> forks = new LinkedHashMap<>();

    ReferenceStates(Reference reference) {
        this.reference = reference;
        first = reference.last();
    }

    // ---- updates

    @Override
    public void started(ServerView server, Recovered recovered) {
        ends.put(server.id(), recovered.tree().zxid());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (event instanceof Event.LogTruncated(var tree, var _)) {
            ends.put(server.id(), tree.zxid());
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append(LoggedTxn txn)) {
                Zxid before = ends.put(server.id(), txn.zxid());
                proposed(txn, before == null ? Zxid.ZERO : before);
            } else if (effect instanceof Effect.InstallSnapshot(var tree)) {
                ends.put(server.id(), tree.zxid());
            } else if (effect instanceof Effect.ReplaceState(var tree)) {
                ends.put(server.id(), tree.zxid());
            }
        }
    }

    private void proposed(LoggedTxn txn, Zxid after) {
        if (!isCommitted(txn.zxid())) {
            proposed.putIfAbsent(txn.zxid(), new Proposed(txn, after));
        }
    }

    /// Called for each committed txn, in order.
    void commit(LoggedTxn txn) {
        apply(reference, txn);
        committed.add(txn);
        committedZxids.add(txn.zxid());
        proposed.remove(txn.zxid());
        forks.remove(txn.zxid());
    }

    private static void apply(Reference target, LoggedTxn txn) {
        try {
            target.commit(txn.header(), txn.txn());
        } catch (IllegalStateException e) {
            throw Guarantee.I_VERSION.violation("%s cannot be applied to the preceding state: %s", txn, e);
        }
    }

    // ---- queries

    /// The last txn that was committed.
    Zxid last() {
        return reference.last();
    }

    /// How many txns have been committed.
    int count() {
        return committed.size();
    }

    /// The committed txn with this index, starting at 0.
    LoggedTxn txn(int index) {
        return committed.get(index);
    }

    /// How many committed txns have at most this zxid.
    int countUpTo(Zxid zxid) {
        int index = Collections.binarySearch(committedZxids, zxid);
        return index >= 0 ? index + 1 : -index - 1;
    }

    /// Whether `zxid` is committed. The initial state counts as committed.
    boolean isCommitted(Zxid zxid) {
        int count = countUpTo(zxid);
        return count == 0 ? zxid.equals(first) : committed.get(count - 1).zxid().equals(zxid);
    }

    /// The txn, if it was ever proposed.
    @Nullable
    LoggedTxn find(Zxid zxid) {
        int count = countUpTo(zxid);
        if (count > 0 && committed.get(count - 1).zxid().equals(zxid)) {
            return committed.get(count - 1);
        }
        Proposed known = proposed.get(zxid);
        return known == null ? null : known.txn();
    }

    /// The proposals that lead from the last committed txn to `zxid`; null if that is no part of their history.
    @Nullable
    List<LoggedTxn> proposedUpTo(Zxid zxid) {
        List<LoggedTxn> txns = new ArrayList<>();
        for (Zxid at = zxid; !at.equals(last()); ) {
            Proposed known = proposed.get(at);
            if (known == null) {
                return null;
            }
            txns.add(known.txn());
            at = known.after();
        }
        return txns.reversed();
    }

    State committedAt(Zxid zxid) {
        return reference.at(zxid);
    }

    /// The state after a txn, committed or not; null if no such txn was proposed.
    @Nullable
    State at(Zxid zxid) {
        if (isCommitted(zxid)) {
            return reference.at(zxid);
        }
        Deque<LoggedTxn> tail = new ArrayDeque<>();
        Zxid at = zxid;
        while (!isCommitted(at) && !forks.containsKey(at)) {
            Proposed known = proposed.get(at);
            if (known == null) {
                return null;
            }
            tail.addFirst(known.txn());
            at = known.after();
        }
        Reference fork = forkAt(at, !tail.isEmpty());
        for (LoggedTxn txn : tail) {
            apply(fork, txn);
            forks.put(txn.zxid(), fork);
        }
        return fork.at(zxid);
    }

    private Reference forkAt(Zxid base, boolean toGrow) {
        Reference known = forks.get(base);
        if (known != null && (!toGrow || known.last().equals(base))) {
            return known;
        }
        if (forks.size() > MAX_FORKS) {
            forks.clear();
        }
        State state = known == null ? reference.at(base) : known.at(base);
        return new Reference(new ReferenceSnapshot(state, base));
    }
}
