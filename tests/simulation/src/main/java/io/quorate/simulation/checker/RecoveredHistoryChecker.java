package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Status;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.reference.ZnodeVersion;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// I-RECOVERED: after a recovery there is one new history, which begins with the survivor's state. No session
/// continues in it, and no server returns from it to an abandoned one.
///
/// It replaces the other checkers of servers, which know only one history. Servers with an abandoned history may elect
/// a leader and serve among themselves. They are checked from the moment at which they learn of the recovery.
public final class RecoveredHistoryChecker implements SimulationListener {

    private final Zxid start;
    private final Lineage lineage;
    private final LineageTracker lineages;
    private final Counters counters;
    private final RoleTracker roles = new RoleTracker();
    private final ReferenceStates states;
    private final TreeChecker trees;
    private Consumer<LoggedTxn> onCommit = _ -> {};

    // Never iterated, so hash order cannot affect a run.
    private final Map<Long, ServerId> leaders = new HashMap<>();

    /// The servers whose disks have the recovered history.
    private final Set<ServerId> joined = new HashSet<>();

    /// The running servers with a replaced history to which a member has reported that it serves the recovery.
    private final Set<ServerId> informed = new HashSet<>();

    /// The new sessions that servers with the recovered history have granted.
    private final Set<SessionId> granted = new HashSet<>();

    private final ConnectionTracker connections = new ConnectionTracker(this::onGranted);

    /// @param reference begins with the recovered state; this checker applies committed txns to it
    /// @param lineage that of the recovered history
    public RecoveredHistoryChecker(Reference reference, Lineage lineage, LineageTracker lineages, Counters counters) {
        this.lineage = lineage;
        this.lineages = lineages;
        start = reference.last();
        this.counters = counters;
        states = new ReferenceStates(reference);
        trees = new TreeChecker(states, roles);
    }

    /// The recovered state must be the survivor's, without sessions and ephemerals.
    ///
    /// @param before what the survivor's last zxid stands for
    public void checkStart(State before) {
        State after = states.committedAt(start);
        List<ZnodeVersion> expected = before.paths().stream()
                .map(before::find)
                .filter(znode -> znode != null && !znode.isEphemeral())
                .toList();
        if (!after.sessions().isEmpty() || after.paths().size() != expected.size()) {
            throw Guarantee.I_RECOVERED.violation(
                    "a recovery from %s leaves the sessions %s and the znodes %s",
                    before, after.sessions(), after.paths());
        }
        for (ZnodeVersion znode : expected) {
            ZnodeVersion found = after.find(znode.path());
            // Servers write the configuration and the usage of quotas themselves.
            if (found == null || !(znode.path().startsWith("/zookeeper/") || isSame(znode, found))) {
                throw Guarantee.I_RECOVERED.violation("a recovery from %s turns %s into %s", before, znode, found);
            }
        }
    }

    private static boolean isSame(ZnodeVersion before, ZnodeVersion after) {
        return Arrays.equals(before.data(), after.data())
                && before.acl().equals(after.acl())
                && before.stat().version() == after.stat().version()
                && before.stat().cversion() <= after.stat().cversion();
    }

    /// `listener` receives every txn of the new history before a server exposes it.
    public void onCommit(Consumer<LoggedTxn> listener) {
        onCommit = listener;
    }

    /// The state after a txn of the new history, committed or not; null if no such txn was proposed.
    public @Nullable State at(Zxid zxid) {
        return isNew(zxid) ? states.at(zxid) : null;
    }

    /// Whether the session began on a server with the recovered history.
    public boolean isNew(SessionId session) {
        return granted.contains(session);
    }

    private boolean isNew(Zxid zxid) {
        return start.isAtMost(zxid);
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        roles.started(server, recovered);
        states.started(server, recovered);
        if (isNew(recovered.tree().zxid())) {
            joined.add(server.id());
            trees.started(server, recovered);
        } else if (joined.contains(server.id())) {
            throw Guarantee.I_RECOVERED.violation(
                    "server %s starts with %s again",
                    server.id(), recovered.tree().zxid());
        }
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        roles.stopped(server, why, powerLost);
        trees.stopped(server, why, powerLost);
        connections.stopped(server, why, powerLost);
        informed.remove(server.id());
    }

    @Override
    public void damaged(ServerView server, String what) {
        joined.remove(server.id());
    }

    @Override
    public void stored(ServerView server, Event answer) {
        if (answer instanceof Event.SnapshotInstalled(Zxid zxid) && isNew(zxid) && joined.add(server.id())) {
            counters.count("recovery: server joined");
        }
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        roles.stepped(server, event, effects);
        states.stepped(server, event, effects);
        connections.stepped(server, event, effects);
        Tree tree = server.tree();
        if (!leaders.isEmpty()
                && isNew(tree.zxid())
                && lineages.lineageOf(server.id()).origin() == Lineage.Origin.APART) {
            throw Guarantee.I_RECOVERED.violation("server %s gives up a recovery that has had a leader", server.id());
        }
        if (!isNew(tree.zxid())) {
            checkAbandoned(server, event);
            return;
        }
        if (roles.now(server.id()).broadcasting()) {
            commit(server, tree.zxid());
        } else if (roles.before(server.id()).isLeading()) {
            // It may have committed txns and stepped down in this step. Its tree now has uncommitted ones too.
            for (Effect effect : effects) {
                if (effect instanceof Effect.SendToClient(var _, var message) && isNew(CommitChecker.zxidOf(message))) {
                    commit(server, CommitChecker.zxidOf(message));
                }
            }
        }
        if (roles.hasEnteredBroadcast(server.id()) && roles.now(server.id()).isLeading()) {
            checkOneLeader(server);
        }
        trees.stepped(server, event, effects);
    }

    private void checkOneLeader(ServerView leader) {
        long epoch = leader.status().epoch();
        ServerId former = leaders.putIfAbsent(epoch, leader.id());
        if (former != null) {
            throw Guarantee.I_ONE_LEADER.violation(
                    "epoch %s was led by server %s, and is now led by server %s", epoch, former, leader.id());
        }
    }

    private void commit(ServerView server, Zxid zxid) {
        if (states.isCommitted(zxid)) {
            return;
        }
        List<LoggedTxn> txns = states.proposedUpTo(zxid);
        if (txns == null) {
            throw Guarantee.I_DURABLE.violation(
                    "server %s applies %s, whose history lacks the committed txn %s", server.id(), zxid, states.last());
        }
        for (LoggedTxn txn : txns) {
            states.commit(txn);
            onCommit.accept(txn);
            counters.count("recovery: txn committed");
        }
    }

    private void checkAbandoned(ServerView server, Event event) {
        if (joined.contains(server.id())) {
            throw Guarantee.I_RECOVERED.violation(
                    "server %s returns to %s", server.id(), server.tree().zxid());
        }
        if (event instanceof Event.NotificationReceived(ServerId from, var notification)) {
            onNotification(server, from, notification);
        } else if (event instanceof Event.FromLeader(var _, PeerMessage.LeaderInfo leader)
                && leader.newEpoch() < start.epoch()
                && leaders.isEmpty()) {
            // A majority serves, and the recovery has never had a leader. The operator may have abandoned it.
            informed.remove(server.id());
        }
        if (informed.contains(server.id())) {
            Status status = server.status();
            if (status.serving() || status.readOnly() || status.holding() || status.state() == ServerState.LEADING) {
                throw Guarantee.I_RECOVERED.violation(
                        "server %s knows of the recovery, but serves or leads with %s", server.id(), status.zxid());
            }
        } else if (roles.hasEnteredBroadcast(server.id())
                && roles.now(server.id()).isLeading()) {
            counters.count("recovery: leader of an abandoned history");
        }
    }

    /// A recovery that has not served may be an abandoned drill, so it must not stop a majority.
    private void onNotification(ServerView server, ServerId from, ElectionNotification notification) {
        if (notification.report().recoveredEpoch() >= start.epoch()
                && notification.state() != ServerState.LOOKING
                && server.configurations().member(from) != null
                && server.tree().zxid().isAfter(Zxid.ZERO)
                && lineage.ids().contains(lineages.lineageOf(server.id()).id())) {
            informed.add(server.id());
        }
    }

    /// A read-only server cannot know whether a session has ended.
    private void onGranted(ServerView server, ConnectionTracker.Handshake handshake, SessionId session) {
        if (!isNew(server.tree().zxid())) {
            return;
        }
        if (handshake.isNew()) {
            granted.add(session);
        } else if (!granted.contains(session) && !server.status().readOnly()) {
            throw Guarantee.I_RECOVERED.violation(
                    "server %s resumes session %s, which is from before the recovery", server.id(), session);
        }
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        for (ServerView server : servers) {
            if (server.isUp() && isNew(server.tree().zxid())) {
                trees.compareFully(
                        Guarantee.I_STATE, "at the end, server %s has".formatted(server.id()), server.tree());
            }
        }
    }
}
