package io.quorate.test.server;

import io.quorate.auth.AuthSettings;
import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.replica.Event;
import io.quorate.replica.MembershipSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.Replica;
import io.quorate.replica.ServiceSettings;
import io.quorate.replica.Settings;
import io.quorate.replica.SnapshotLimits;
import io.quorate.replica.SyncLimits;
import io.quorate.zab.election.TxnLimits;
import io.quorate.zab.quorum.Configurations;
import java.io.IOException;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One server of the ensemble: a replica that comes and goes, and a disk that stays.
final class ServerProcess {
    /// As ZooKeeper without configuration.
    static final int TICK_MILLIS = 2000;

    static final int INIT_LIMIT_TICKS = 10;
    static final int SYNC_LIMIT_TICKS = 5;
    static final int MIN_SESSION_TIMEOUT_MILLIS = 2 * TICK_MILLIS;
    static final int MAX_SESSION_TIMEOUT_MILLIS = 20 * TICK_MILLIS;

    private static final int RECENT_TXNS = 500;

    /// What a log in memory may hold.
    private static final SnapshotLimits SNAPSHOTS = new SnapshotLimits(10_000, 32 << 20);

    /// A server that has missed more than the others remember gets all: that takes no time here.
    private static final PeerLimits PEERS = PeerLimits.DEFAULT.with(new SyncLimits(
            false, SyncLimits.DEFAULT.snapshots(), SyncLimits.DEFAULT.differences(), SNAPSHOTS.bytes(), -1));

    /// Znodes that go by themselves do so within a second, and as many as there are.
    private static final CleanerSettings CLEANER = new CleanerSettings(1000, 100_000, 0);

    /// Znodes may have a TTL.
    private static final WriteSettings WRITES = new WriteSettings(true, false);

    /// A replica that wants to be woken at once is woken a little later: time has to pass.
    private static final long SHORTEST_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ServerId id;
    private final long seed;
    private final Timeline timeline;
    private final PeerNetwork peers;
    private final ClientPort clients;
    private final MemoryDisk disk = new MemoryDisk();
    private final ArrayDeque<Event> inbox = new ArrayDeque<>();
    private final Effects effects = new Effects();
    private @Nullable Replica replica;
    private boolean acceptsLearners;
    private boolean batchAwaited;
    private long wakeAtNanos = Long.MAX_VALUE;
    private long startMillis;

    /// Which of its processes this is: what an earlier one has left to do is not done.
    private int life;

    /// @throws IOException if there is no port for its clients
    ServerProcess(ServerId id, long seed, Timeline timeline, PeerNetwork peers, ClientFaults faults, Selector selector)
            throws IOException {
        this.id = id;
        this.seed = seed;
        this.timeline = timeline;
        this.peers = peers;
        this.clients = new ClientPort(this, timeline, faults, selector);
    }

    ServerId id() {
        return id;
    }

    MemoryDisk disk() {
        return disk;
    }

    ClientPort clients() {
        return clients;
    }

    boolean isRunning() {
        return replica != null;
    }

    long uptimeMillis() {
        return timeline.wallMillis() - startMillis;
    }

    boolean acceptsLearners() {
        return acceptsLearners;
    }

    boolean isServing() {
        return replica != null && replica.status().serving();
    }

    boolean isLeading() {
        return replica != null && replica.status().serving() && replica.status().state() == ServerState.LEADING;
    }

    /// The running one.
    Replica replica() {
        if (replica == null) {
            throw new IllegalStateException("server " + id + " is down");
        }
        return replica;
    }

    // ---- its life

    void start(Configurations configurations) {
        startMillis = Math.max(timeline.wallMillis(), startMillis + 1);
        Replica started = new Replica(
                settings(configurations.current().members().size() == 1),
                disk.configurations(configurations),
                disk.recover(),
                startMillis);
        replica = started;
        started.start(now(), effects);
        carryOut(effects.drain());
        awaitWake();
        peers.retry();
    }

    private Settings settings(boolean standalone) {
        return new Settings(
                id,
                standalone,
                TICK_MILLIS,
                INIT_LIMIT_TICKS,
                SYNC_LIMIT_TICKS,
                PEERS,
                MIN_SESSION_TIMEOUT_MILLIS,
                MAX_SESSION_TIMEOUT_MILLIS,
                SNAPSHOTS,
                RECENT_TXNS,
                TxnLimits.everywhere(WriteContext.USUAL_MAX_TXN_BYTES),
                ServiceSettings.DEFAULT,
                AuthSettings.DEFAULT,
                WRITES,
                CLEANER,
                MembershipSettings.DEFAULT,
                seed);
    }

    void kill() {
        if (replica != null) {
            life++;
            replica = null;
            acceptsLearners = false;
            batchAwaited = false;
            wakeAtNanos = Long.MAX_VALUE;
            inbox.clear();
            clients.dropAll();
            peers.lose(this);
        }
    }

    /// Unless the process has ended by then.
    void in(long nanos, Runnable work) {
        int owner = life;
        timeline.in(nanos, () -> {
            if (life == owner) {
                work.run();
            }
        });
    }

    // ---- the replica's turns

    /// Nobody hears what is posted to a server that is down.
    void post(Event event) {
        if (replica != null) {
            inbox.add(event);
            awaitBatch();
        }
    }

    private void awaitBatch() {
        if (!batchAwaited) {
            batchAwaited = true;
            in(0, this::takeTurn);
        }
    }

    private void takeTurn() {
        batchAwaited = false;
        Replica running = replica();
        running.step(now(), effects);
        while (!inbox.isEmpty()) {
            running.step(inbox.remove(), effects);
        }
        carryOut(effects.drain());
        awaitWake();
    }

    private Event.Tick now() {
        return new Event.Tick(timeline.nowNanos(), timeline.wallMillis());
    }

    private void awaitWake() {
        long at = Math.max(replica().wakeAtNanos(), timeline.nowNanos() + SHORTEST_SLEEP_NANOS);
        if (at < wakeAtNanos) {
            wakeAtNanos = at;
            in(at - timeline.nowNanos(), () -> {
                if (wakeAtNanos == at) {
                    wakeAtNanos = Long.MAX_VALUE;
                    awaitBatch();
                }
            });
        }
    }

    // ---- what it wants done

    private void carryOut(List<Effect> wanted) {
        List<Event> answers = new ArrayList<>();
        for (Effect effect : wanted) {
            if (effect instanceof Effect.StorageOrder order) {
                Event answer = disk.carryOut(order);
                if (answer instanceof Event.LogFlushed
                        && !answers.isEmpty()
                        && answers.getLast() instanceof Event.LogFlushed) {
                    answers.removeLast();
                }
                if (answer != null) {
                    answers.add(answer);
                }
            } else {
                carryOut(effect);
            }
        }
        answers.forEach(this::post);
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.Say(var connection, var message) -> clients.say(connection, message);
            case Effect.HangUp(var connection, var ignored, var unused) -> clients.hangUp(connection);
            case Effect.Notify(var to, var notification) -> peers.tell(this, to, notification);
            case Effect.DialLeader dial -> peers.dial(this, dial);
            case Effect.AcceptLearners(boolean open) -> acceptsLearners = open;
            case Effect.Send(var link, var message) -> peers.send(this, link, message);
            case Effect.SendSnapshot(var link, var tree, var ignored) -> peers.sendSnapshot(this, link, tree);
            case Effect.DropLink(var link) -> peers.drop(this, link);
            case Effect.Report ignored -> {
                // For operators.
            }
            case Effect.StorageOrder order -> throw Invariant.broken("%s is not for the disk", order);
            case Effect.Negotiate ignored -> throw Invariant.broken("no server here takes SASL: %s", effect);
            case Effect.EndNegotiation ignored -> throw Invariant.broken("no server here takes SASL: %s", effect);
            case Effect.SurveyLog ignored -> throw Invariant.broken("nobody learns from a log here: %s", effect);
            case Effect.SendLog ignored -> throw Invariant.broken("nobody learns from a log here: %s", effect);
            case Effect.DialObserverMaster ignored -> throw Invariant.broken("nobody observes here: %s", effect);
            case Effect.AcceptObservers ignored -> throw Invariant.broken("nobody observes here: %s", effect);
        }
    }
}
