package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The checks that still hold for Quorate's servers when their ZooKeeper peers violate the protocol: the log
/// has no gaps, recovery returns the logged txns, and a follower's tree matches the leader's digest. The faulty
/// peers are not checked. Neither are replies to clients, which depend on a leader that may be faulty.
///
/// I-LOG-CONTIGUOUS, I-RECOVERY, I-DIGEST, I-LIVENESS.
public final class FaultyPeersChecker implements SimulationListener {
    private static final class ServerRecord {
        /// The txns that the server has recovered or appended, and not truncated since.
        private final TreeMap<Zxid, LoggedTxn> logged = new TreeMap<>();

        /// The digests that the current leader has sent.
        private final Map<Zxid, TxnDigest> leaderDigest = new HashMap<>();

        private Zxid end = Zxid.ZERO;
        private Zxid durable = Zxid.ZERO;
        private boolean rewriting;
        private boolean damaged;
    }

    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, ServerRecord> servers = new HashMap<>();
    private final Counters counters;

    /// @param counters counts the peers' bugs and their detection
    public FaultyPeersChecker(Counters counters) {
        this.counters = counters;
    }

    private ServerRecord recordOf(ServerView server) {
        return servers.computeIfAbsent(server.id(), _ -> new ServerRecord());
    }

    @Override
    public void damaged(ServerView server, String what) {
        recordOf(server).damaged = true;
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        ServerRecord own = recordOf(server);
        if (server.isForeign()) {
            return;
        }
        Zxid found = recovered.tree().zxid();
        if (!own.damaged && !own.rewriting && own.durable.isAfter(found)) {
            throw Guarantee.I_RECOVERY.violation(
                    "server %s recovers %s, but %s was on its disk", server.id(), found, own.durable);
        }
        if (!own.damaged && !own.rewriting) {
            checkSame(server, own, recovered.recent());
        }
        own.logged.clear();
        recovered.recent().forEach(txn -> own.logged.put(txn.zxid(), txn));
        own.end = found;
        own.durable = found;
        own.rewriting = false;
        own.damaged = false;
    }

    private static void checkSame(ServerView server, ServerRecord own, List<LoggedTxn> recent) {
        for (LoggedTxn txn : recent) {
            LoggedTxn known = own.logged.get(txn.zxid());
            if (known != null && !Arrays.equals(known.encoded(), txn.encoded())) {
                throw Guarantee.I_RECOVERY.violation(
                        "server %s recovers %s, but has logged %s", server.id(), txn, known);
            }
        }
    }

    @Override
    public void stored(ServerView server, Event answer) {
        ServerRecord own = recordOf(server);
        switch (answer) {
            case Event.LogFlushed(Zxid zxid) -> own.durable = zxid;
            case Event.LogTruncated(Tree tree, var _) -> rewritten(own, tree.zxid());
            case Event.SnapshotInstalled(Zxid zxid) -> rewritten(own, zxid);
            case Event.TruncationRefused _ -> own.rewriting = false;
            default -> {
                // The history is unchanged.
            }
        }
    }

    private static void rewritten(ServerRecord own, Zxid zxid) {
        own.logged.tailMap(zxid, false).clear();
        own.durable = zxid;
        own.rewriting = false;
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        ServerRecord own = recordOf(server);
        if (server.isForeign()) {
            countBugs(effects);
            return;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Append(LoggedTxn txn) -> append(server, own, txn);
                case Effect.StateChanged(ServerState state, String _)
                when state != ServerState.FOLLOWING -> own.leaderDigest.clear();
                case Effect.TruncateLog(Zxid zxid, var _) -> rewrite(own, zxid);
                case Effect.InstallSnapshot(Tree tree) -> rewrite(own, tree.zxid());
                case Effect.ReplaceState(Tree tree) -> {
                    rewrite(own, tree.zxid());
                    own.logged.clear();
                }
                case Effect.SendToPeer(var _, PeerMessage.AckEpoch ack)
                when requestsSnapshot(own, ack) -> counters.count("ZooKeeper bug detected");
                default -> {
                    // Not about the history.
                }
            }
        }
        if (event instanceof Event.TruncationRefused) {
            own.end = own.durable;
        }
        checkTree(server, own);
    }

    /// A server that distrusts its history reports an empty one, so that the leader sends a snapshot.
    private static boolean requestsSnapshot(ServerRecord own, PeerMessage.AckEpoch ack) {
        return ack.lastZxid().equals(Zxid.ZERO) && !own.end.equals(Zxid.ZERO);
    }

    private void countBugs(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Warning(String bug)) {
                counters.count("ZooKeeper bug: " + bug);
            }
        }
    }

    private static void append(ServerView server, ServerRecord own, LoggedTxn txn) {
        if (!txn.zxid().follows(own.end)) {
            throw Guarantee.I_LOG_CONTIGUOUS.violation("server %s logs %s after %s", server.id(), txn, own.end);
        }
        own.end = txn.zxid();
        own.logged.put(txn.zxid(), txn);
        if (txn.digest() != null) {
            own.leaderDigest.put(txn.zxid(), txn.digest());
        }
    }

    private static void rewrite(ServerRecord own, Zxid end) {
        own.rewriting = true;
        own.end = end;
        own.logged.tailMap(end, false).clear();
    }

    /// A serving follower's digest must match the digest in the leader's txn. It is unknown which of two
    /// different trees is correct, so a server that becomes leader keeps its own.
    private static void checkTree(ServerView server, ServerRecord own) {
        Tree tree = server.tree();
        TxnDigest leaderDigest = own.leaderDigest.get(tree.zxid());
        if (leaderDigest != null
                && leaderDigest.version() == TxnDigest.VERSION
                && !leaderDigest.equals(tree.digest())
                && server.status().serving()
                && server.status().state() == ServerState.FOLLOWING) {
            throw Guarantee.I_DIGEST.violation(
                    "server %s serves a tree with digest 0x%x after %s, whose txn has digest 0x%x",
                    server.id(), tree.digest().treeDigest(), tree.zxid(), leaderDigest.treeDigest());
        }
    }

    @Override
    public void ended(Iterable<? extends ServerView> all) {
        Tree first = null;
        for (ServerView server : all) {
            if (server.isForeign()) {
                continue;
            }
            if (!server.isUp() || !server.status().serving()) {
                throw Guarantee.I_LIVENESS.violation("server %s is not serving at the end of the run", server.id());
            }
            Tree tree = server.tree();
            if (first != null
                    && (!first.zxid().equals(tree.zxid()) || !first.digest().equals(tree.digest()))) {
                throw Guarantee.I_DIGEST.violation(
                        "at the end, server %s is at %s with digest 0x%x, but another server is at %s with 0x%x",
                        server.id(),
                        tree.zxid(),
                        tree.digest().treeDigest(),
                        first.zxid(),
                        first.digest().treeDigest());
            }
            first = tree;
        }
    }
}
