package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.roles.Following;
import io.quorate.replica.roles.Leading;
import io.quorate.replica.roles.Looking;
import io.quorate.replica.roles.ReadOnly;
import io.quorate.replica.roles.Role;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.PeerTxnLimits;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import io.quorate.replica.state.SnapshotSchedule;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// One server of the ensemble as a state machine: events in, effects out. It is driven by one thread and owns all
/// replicated state.
///
/// A standalone server runs the same code with a quorum of one.
public final class Replica {
    /// With fewer znodes, prefetching costs more than it saves.
    private static final int LARGE_TREE = 200_000;

    private final ServerContext context;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final SnapshotSchedule snapshotPace;
    private Role role;

    /// The zxid of a restore whose result is not known yet. It is known when the next epoch is established.
    private @Nullable Zxid restored;

    /// @param startMillis the current Unix time or later, and different from all earlier starts of this server.
    /// New session ids are derived from it
    public Replica(Settings settings, Configurations configurations, Recovered recovered, long startMillis) {
        context = new ServerContext(settings, configurations, recovered, startMillis);
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        snapshotPace = new SnapshotSchedule(
                settings.snapshots(),
                recovered.tree().znodeCount(),
                recovered.replayed(),
                new SplittableRandom(settings.seed()));
        pipeline = new RequestPipeline(context);
        role = new Looking(context, pipeline);
    }

    /// Starts leader election. Call once, before the first {@link #step}.
    public void start(Event.Tick now, Effects effects) {
        outbox.collectInto(effects);
        clock.set(now.nowNanos(), now.wallMillis());
        membership.forgetWhatNeverCame();
        membership.showConfig();
        become(role.enter());
        context.disk().check();
    }

    /// Prefetches the znodes that the upcoming `events` need, if the tree is too large for the CPU caches.
    /// Fetching them together is faster than one at a time. Changes no state.
    public void lookAhead(List<Event> events) {
        Tree tree = history.tree();
        if (tree.znodeCount() < LARGE_TREE || !pipeline.isServing()) {
            return;
        }
        List<String> read = new ArrayList<>(events.size());
        List<String> written = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.ClientRequest next) {
                switch (next.request()) {
                    case Request.Watchable(var op, String path, boolean watch) when path != null -> read.add(path);
                    case Request.PathOnly(var op, String path) when path != null -> read.add(path);
                    case Request.SetData(String path, var data, int version) when path != null -> written.add(path);
                    case Request.Delete(String path, int version) when path != null -> written.add(path);
                    default -> {
                        // The request needs no znode, or several.
                    }
                }
            }
        }
        // Writes use the prepared tree, not this one, but they also benefit once the memory is cached.
        read.addAll(written);
        if (read.size() > 1) {
            tree.lookAhead(read);
        }
    }

    /// Processes one event and appends its effects to `effects`. The caller must execute them in order.
    public void step(Event event, Effects effects) {
        outbox.collectInto(effects);
        takeIn(event);
        context.disk().check();
        become(role.step(event));
        context.disk().check();
        if (role.isBroadcasting()) {
            tellWhatIsRestored();
            Tree tree = history.tree();
            if (snapshotPace.isDue(tree.zxid(), tree.znodeCount(), history.loggedBytes(), clock.nowNanos())) {
                effects.add(new Effect.TakeSnapshot(tree));
            }
        }
    }

    /// The processing that is the same in all roles: time, clients, storage completions and election notifications.
    private void takeIn(Event event) {
        switch (event) {
            case Event.Tick(long nowNanos, long wallMillis) -> {
                clock.set(nowNanos, wallMillis);
                pipeline.timePassed();
            }
            case Event.ClientHandshake handshake -> pipeline.handshake(handshake);
            case Event.ClientRequest(var connection, int xid, var request) ->
                pipeline.request(connection, xid, request);
            case Event.Negotiated negotiated -> pipeline.negotiated(negotiated);
            case Event.ClientGone(var connection) -> pipeline.gone(connection);
            case Event.NotificationReceived(var from, var notification) -> {
                hear(from, notification.readsBytes());
                if (learnsConfig(notification)) {
                    // Before the vote is counted, as the new configuration may add or remove this server as a voter.
                    become(role.step(event));
                }
                if (!(role instanceof Looking looking && looking.isWithdrawn())) {
                    context.election().received(from, notification, clock.nowNanos());
                }
            }
            case Event.PeerLost(var peer) -> context.election().lost(peer, clock.nowNanos());
            case Event.OracleSpoke(boolean mayGoOnAlone, long askedAtNanos) ->
                context.oracle().said(mayGoOnAlone, askedAtNanos);
            case Event.LogFlushed(var zxid) -> history.flushed(zxid);
            case Event.EpochsSaved(long accepted, long current) -> history.epochsSaved(accepted, current);
            case Event.LogTruncated(var tree, var recent) -> history.truncated(tree, recent);
            case Event.TruncationRefused ignored -> history.truncationRefused();
            case Event.SnapshotInstalled(var zxid) -> history.installed(zxid);
            case Event.SnapshotTaken ignored -> snapshotPace.taken(clock.nowNanos());
            case Event.SessionTerminated(var session) -> pipeline.terminate(session);
            case Event.RestoreWanted(var tree) -> restore(tree);
            case Event.FromLearner(var ignored, PeerMessage.LearnerInfo info) -> hear(info.server(), info.readsBytes());
            case Event.OfLink ignored -> {
                // The role handles it.
            }
        }
    }

    /// Records the maximum txn size that a server has reported; 0 if it reported none.
    private void hear(ServerId server, int readsBytes) {
        PeerTxnLimits readers = context.peerTxnLimits();
        if (readers.heard(server, readsBytes, membership.configurations())) {
            outbox.emit(new Effect.SaveReaders(readers.said()));
        }
    }

    private void restore(Tree tree) {
        if (role instanceof Leading leading
                && leading.isBroadcasting()
                && !membership.configurations().isChanging()) {
            restored = leading.restore(tree);
        } else {
            String objection = "only an active leader can restore a snapshot, and not during a reconfiguration";
            outbox.emit(new Effect.Restored(tree.zxid(), objection));
        }
    }

    /// A restore has succeeded if this server leads the next epoch.
    private void tellWhatIsRestored() {
        if (restored != null) {
            String objection =
                    role instanceof Leading ? "" : "the other servers elected a leader with their previous state";
            outbox.emit(new Effect.Restored(restored, objection));
            restored = null;
        }
    }

    /// During an election, adopts a newer configuration from another server's notification. Notifications carry
    /// only committed configurations.
    ///
    /// @return whether the active configuration has changed
    private boolean learnsConfig(ElectionNotification notification) {
        if (!context.election().isSearching()
                || !context.settings().membership().reconfigurable()) {
            return false;
        }
        EnsembleConfig theirs = membership.parsed(notification.config());
        if (theirs == null || theirs.version() <= membership.config().version()) {
            return false;
        }
        // The sender may be outdated too. If this server's history has a newer configuration, both need a quorum.
        membership.proposeWhatWasFound();
        if (!membership.activate(theirs)) {
            return false;
        }
        membership.showConfig();
        return true;
    }

    private void become(Role next) {
        Role wanted = next;
        while (wanted != role) {
            role.leave();
            role = wanted;
            wanted = role.enter();
        }
    }

    /// When the next {@link Event.Tick} is due, in monotonic nanoseconds; `Long.MAX_VALUE` if no timer is pending.
    public long wakeAtNanos() {
        return Math.min(context.disk().wakeAtNanos(), Math.min(role.wakeAtNanos(), pipeline.wakeAtNanos()));
    }

    /// Whether a write is pending and the disk has completed nothing for `syncLimit`.
    public boolean isDiskStalled() {
        return context.disk().isStalled();
    }

    /// The state after all applied txns. It is immutable, so any thread may read it.
    public Tree tree() {
        return history.tree();
    }

    public Status status() {
        Tree tree = history.tree();
        Leading leading = role instanceof Leading l ? l : null;
        return new Status(
                role.state(),
                role.phase(),
                pipeline.isServing() && !(role instanceof ReadOnly),
                role instanceof ReadOnly,
                context.settings().standalone(),
                role instanceof Looking || (role instanceof Following learner && !learner.knowsLeader())
                        ? null
                        : context.election().leader(),
                role instanceof Following following ? following.master() : null,
                history.currentEpoch(),
                tree.zxid(),
                new Status.Counts(
                        tree.znodeCount(),
                        pipeline.watches().count(),
                        pipeline.watches().watcherCount(),
                        pipeline.watches().pathCount(),
                        tree.ephemeralCount(),
                        tree.approximateDataSize(),
                        tree.sessionCount(),
                        context.localSessions().size(),
                        pipeline.connections()),
                role.learners(),
                leading == null ? 0 : leading.outstandingProposals(),
                membership.config(),
                tree.pastDigests());
    }

    /// Lists all sessions and watches. This visits each of them, so it is much more expensive than {@link #status()}.
    public Survey survey() {
        boolean hasLocal = context.settings().service().newSessions() != NewSessions.GLOBAL;
        return new Survey(
                tree(),
                role instanceof Leading leading ? onTheWall(leading.expiries()) : null,
                hasLocal ? onTheWall(context.localSessions().expiries()) : null,
                pipeline.watched());
    }

    /// Converts the keys from monotonic time to wall-clock time.
    private SortedMap<Long, List<SessionId>> onTheWall(SortedMap<Long, List<SessionId>> expiries) {
        SortedMap<Long, List<SessionId>> shifted = new TreeMap<>();
        expiries.forEach((millis, sessions) -> shifted.put(millis - clock.nowMillis() + clock.wallMillis(), sessions));
        return shifted;
    }
}
