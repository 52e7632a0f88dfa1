package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.tree.Tree;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// I-SNAPSHOT, I-PURGE: a snapshot is a complete state without uncommitted txns, and a purge does not change
/// the state that the disk recovers to.
///
/// The exception is a leader without a quorum yet. Its snapshot includes its uncommitted txns, which are the
/// initial history of the epoch. The receiver does not treat them as committed either.
final class SnapshotChecker implements SimulationListener {
    /// The disk is reloaded and checked after every n-th snapshot, and after every purge.
    private static final int RELOAD_INTERVAL = 8;

    private final ReferenceStates states;
    private final RoleTracker roles;
    private final TreeChecker treeChecker;
    private final DiskReloader reload;
    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, Zxid> durable = new HashMap<>();
    private final Map<ServerId, Set<Zxid>> requested = new HashMap<>();
    private long written;

    SnapshotChecker(ReferenceStates states, RoleTracker roles, TreeChecker treeChecker, DiskReloader reload) {
        this.states = states;
        this.roles = roles;
        this.treeChecker = treeChecker;
        this.reload = reload;
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        durable.put(server.id(), recovered.tree().zxid());
        requested.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.TakeSnapshot(Tree tree)) {
                check("server %s is about to write".formatted(server.id()), tree, true);
                requested.computeIfAbsent(server.id(), _ -> new HashSet<>()).add(tree.zxid());
            } else if (effect instanceof Effect.SendSnapshot(var _, Tree tree, var _)) {
                boolean committed = roles.before(server.id()).isLeading();
                check("server %s sends".formatted(server.id()), tree, committed);
            } else if (effect instanceof Effect.InstallSnapshot(Tree tree)) {
                check("server %s installs".formatted(server.id()), tree, false);
            }
        }
    }

    private void check(String messagePrefix, Tree tree, boolean mustBeCommitted) {
        if (mustBeCommitted && !states.isCommitted(tree.zxid())) {
            throw Guarantee.I_SNAPSHOT.violation(
                    "%s a snapshot at %s, which is not committed; the last committed zxid is %s",
                    messagePrefix, tree.zxid(), states.last());
        }
        treeChecker.compareFully(Guarantee.I_SNAPSHOT, messagePrefix, tree);
    }

    @Override
    public void stored(ServerView server, Event answer) {
        if (answer instanceof Event.LogFlushed(Zxid zxid)) {
            durable.put(server.id(), zxid);
        } else if (answer instanceof Event.SnapshotInstalled(Zxid zxid)) {
            durable.put(server.id(), zxid);
        } else if (answer instanceof Event.LogTruncated(Tree tree, var _)) {
            durable.put(server.id(), tree.zxid());
        }
    }

    @Override
    public void filesChanged(ServerView server, Zxid newestSnapshot) {
        Set<Zxid> awaited = requested.get(server.id());
        boolean isWritten = awaited != null && awaited.remove(newestSnapshot);
        if (isWritten && written++ % RELOAD_INTERVAL != 0) {
            return;
        }
        Recovered found = reload.reload(server);
        if (found == null) {
            return;
        }
        Zxid zxid = found.tree().zxid();
        Zxid durableZxid = durable.getOrDefault(server.id(), Zxid.ZERO);
        if (durableZxid.isAfter(zxid)) {
            throw Guarantee.I_PURGE.violation(
                    "after a snapshot or purge, the disk of server %s recovers to %s, but %s was durable",
                    server.id(), zxid, durableZxid);
        }
        treeChecker.compareFully(
                Guarantee.I_PURGE, "the disk of server %s recovers".formatted(server.id()), found.tree());
    }
}
