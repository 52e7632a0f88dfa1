package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Status;
import io.quorate.simulation.reference.Refusals;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import io.quorate.zab.quorum.Configurations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// I-MEMORY: a leader applies the smallest limit of the voters, and never that of an observer. It suspends its own
/// limit only for a large tree, and does so for one that has outgrown it. The tree does not grow beyond the limit and
/// the reserves. Only a write that would grow the tree beyond the limit is refused. An observer does not serve a tree
/// that its heap cannot hold. The size of a tree depends only on its content.
public final class MemoryChecker implements SimulationListener, Refusals {

    /// The most that `/zookeeper/config` takes, which each server writes without a txn.
    private static final long CONFIG_BYTES = 700;

    private static final long SESSION_BYTES = 2048;

    /// Each session may have two small ephemerals, however full the tree is.
    private static final long OWN_EPHEMERALS_BYTES = 2 * 896;

    private static final long SMALL_UPDATE_BYTES = 1024;

    private final Counters counters;

    // Never iterated, so hash order cannot affect a run.
    private final Map<Zxid, Long> limitsOfProposals = new HashMap<>();

    /// For each running server, the last limit that each other server has reported to it since its start.
    private final Map<ServerId, Map<ServerId, Long>> reported = new HashMap<>();

    private final Map<ServerId, Configurations> configurations = new HashMap<>();

    /// The states before and after the last committed txn.
    private Tree before;

    private Tree after;

    /// The largest tree that a server is known to have had.
    private long largestBytes;

    /// The limit under which the last committed txn was proposed; 0 for none.
    private long limitBytes;

    /// @param start the state before the first txn
    public MemoryChecker(Tree start, Counters counters) {
        before = start;
        after = start;
        this.counters = counters;
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        reported.put(server.id(), new HashMap<>());
        largestBytes = Math.max(largestBytes, recovered.tree().memoryBytes());
        configurations.put(server.id(), server.configurations());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        Map<ServerId, Long> limits = reported.get(server.id());
        if (server.isForeign()) {
            return;
        }
        if (event instanceof Event.Tick && server.memoryLimitBytes() > 0) {
            checkCapacity(server);
        }
        if (limits != null && event instanceof Event.NotificationReceived(ServerId from, var notification)) {
            limits.put(from, notification.report().memoryLimitBytes());
        } else if (limits != null && event instanceof Event.FromLearner(var _, PeerMessage.LearnerInfo info)) {
            limits.put(info.server(), info.report().memoryLimitBytes());
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveConfigurations(Configurations next)) {
                configurations.put(server.id(), next);
            }
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append(LoggedTxn txn) && !limitsOfProposals.containsKey(txn.zxid())) {
                onFirstAppend(server, txn, limits);
            } else if (effect instanceof Effect.TakeSnapshot(Tree tree)) {
                checkSize(server, tree);
            }
        }
    }

    /// @param limits null if the server started before this checker
    private void onFirstAppend(ServerView server, LoggedTxn txn, @Nullable Map<ServerId, Long> limits) {
        Status status = server.status();
        if (status.state() == ServerState.FOLLOWING || status.state() == ServerState.OBSERVING) {
            return; // ZooKeeper has proposed it
        }
        long used = status.memory().limitBytes();
        limitsOfProposals.put(txn.zxid(), used);
        if (limits == null) {
            return;
        }
        long own = isVoter(server, server.id()) ? server.memoryLimitBytes() : 0;
        long withoutOwn = smallest(server, limits, 0);
        long expected = smallest(server, limits, own);
        if (used != expected && !(used == withoutOwn && largestBytes > own / 5 * 4)) {
            throw Guarantee.I_MEMORY.violation(
                    "leader %s proposes %s with the limit %s of server %s, expected %s; the others have reported %s",
                    server.id(), txn, used, status.memory().limitingServer(), expected, limits);
        }
        if (used != expected) {
            counters.count("memory: proposal with a suspended limit");
        } else if (used != withoutOwn && server.tree().persistentBytes() > own + own / 16) {
            throw Guarantee.I_MEMORY.violation(
                    "leader %s applies its limit %s to a tree that has outgrown it", server.id(), own);
        }
    }

    private boolean isVoter(ServerView leader, ServerId server) {
        return configurations.getOrDefault(leader.id(), leader.configurations()).isVoter(server);
    }

    private long smallest(ServerView leader, Map<ServerId, Long> limits, long own) {
        long smallest = own;
        for (Map.Entry<ServerId, Long> other : limits.entrySet()) {
            if (!other.getKey().equals(leader.id())
                    && isVoter(leader, other.getKey())
                    && other.getValue() > 0
                    && (smallest == 0 || other.getValue() < smallest)) {
                smallest = other.getValue();
            }
        }
        return smallest;
    }

    private void checkCapacity(ServerView server) {
        Status status = server.status();
        long bytes = status.memory().usedBytes();
        largestBytes = Math.max(largestBytes, bytes);
        if (status.state() == ServerState.OBSERVING && status.serving() && bytes > server.memoryLimitBytes() * 5 / 4) {
            throw Guarantee.I_MEMORY.violation(
                    "observer %s serves a tree of %s bytes, with the heap for a limit of %s",
                    server.id(), bytes, server.memoryLimitBytes());
        }
    }

    private static void checkSize(ServerView server, Tree tree) {
        TreeBuilder builder = new TreeBuilder();
        tree.sessions().forEach(session -> builder.session(session.getKey(), session.getValue()));
        tree.znodes().forEachRemaining(builder::znode);
        long loadedBytes = builder.build(tree.zxid()).memoryBytes();
        if (tree.memoryBytes() != loadedBytes || loadedBytes < tree.approximateDataSize()) {
            throw Guarantee.I_MEMORY.violation(
                    "server %s counts %s bytes at %s, but would count %s after a restart, for %s bytes of paths and data",
                    server.id(), tree.memoryBytes(), tree.zxid(), loadedBytes, tree.approximateDataSize());
        }
    }

    /// Called for each committed txn, in order, and before {@link #check}.
    public void commit(LoggedTxn txn) {
        before = after;
        after = before.apply(txn.header(), txn.txn()).tree();
        largestBytes = Math.max(largestBytes, after.memoryBytes());
        limitBytes = limitsOfProposals.getOrDefault(txn.zxid(), 0L);
        if (txn.txn() instanceof Txn.CloseSession
                && txn.header().cxid() == 0
                && !before.sessions().containsKey(txn.header().session())) {
            // The leader has refused a new session. Its timeout does not affect its size.
            check(txn.header(), new Txn.CreateSession(1));
        }
        boolean needsReserve = limitBytes > 0
                && after.memoryBytes() > before.memoryBytes()
                && after.memoryBytes() > limitBytes + limitBytes / 128
                && ConfigChainChecker.configIn(txn) == null;
        if (needsReserve && !fitsReserves(txn.txn())) {
            throw Guarantee.I_MEMORY.violation(
                    "%s grows the tree from %s to %s bytes, with a limit of %s",
                    txn, before.memoryBytes(), after.memoryBytes(), limitBytes);
        }
        if (needsReserve) {
            counters.count("memory: write from a reserve");
        }
    }

    private boolean fitsReserves(Txn txn) {
        long endBytes = limitBytes + limitBytes / 8;
        if (txn instanceof Txn.CreateSession) {
            return before.sessionCount() * SESSION_BYTES < limitBytes / 16 || before.memoryBytes() < endBytes;
        }
        List<Txn> members = txn instanceof Txn.Multi multi ? multi.txns() : List.of(txn);
        // A tree may be far above a limit that is newer than the tree.
        long excessBytes = Math.max(0, before.persistentBytes() - limitBytes);
        long sessionBytes = after.sessionCount() * (SESSION_BYTES + OWN_EPHEMERALS_BYTES);
        long growthBytes = after.memoryBytes() - before.memoryBytes();
        boolean creates = members.stream().anyMatch(Txn.Create.class::isInstance);
        if (members.stream().anyMatch(MemoryChecker::createsPersistentData)
                || (!creates && growthBytes > SMALL_UPDATE_BYTES)) {
            return false;
        }
        return (creates && growthBytes <= OWN_EPHEMERALS_BYTES)
                || after.memoryBytes() - excessBytes - sessionBytes <= endBytes;
    }

    private static boolean createsPersistentData(Txn txn) {
        return txn instanceof Txn.Create create
                && !create.ephemeral()
                && create.data() != null
                && create.data().length > 0;
    }

    @Override
    public void check(TxnHeader header, Txn refused) {
        long bytes = before.apply(header, refused).tree().memoryBytes();
        if (limitBytes == 0 || bytes <= before.memoryBytes() || bytes + CONFIG_BYTES <= limitBytes) {
            throw Guarantee.I_MEMORY.violation(
                    "%s at %s was refused, but takes the tree from %s to %s bytes, with a limit of %s",
                    refused, header, before.memoryBytes(), bytes, limitBytes);
        }
        counters.count("memory: write refused");
    }
}
