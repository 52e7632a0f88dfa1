package io.quorate.simulation.client;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ServerId;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Effects;
import io.quorate.replica.Event;
import io.quorate.replica.MembershipSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.Recovered;
import io.quorate.replica.ServiceSettings;
import io.quorate.replica.Settings;
import io.quorate.replica.SnapshotLimits;
import io.quorate.replica.roles.Replica;
import io.quorate.simulation.world.ClientNetwork;
import io.quorate.simulation.world.Scheduler;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A standalone replica with short delays and no disk faults. Connections break occasionally.
final class StandaloneServer implements ClientNetwork {
    static final int TICK_MILLIS = 200;
    static final ServerId ID = new ServerId(1);

    private static final long MILLI = 1_000_000;

    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final Consumer<LoggedTxn> onCommit;
    private final Replica replica;
    private final Map<ConnectionId, TestConnection> open = new LinkedHashMap<>();
    private final ArrayDeque<LoggedTxn> logged = new ArrayDeque<>();
    private final ArrayDeque<Effect> orders = new ArrayDeque<>();
    private long connections;

    StandaloneServer(Scheduler scheduler, RandomGenerator random, Consumer<LoggedTxn> onCommit) {
        this.scheduler = scheduler;
        this.random = random;
        this.onCommit = onCommit;
        EnsembleConfig config = new EnsembleConfig(
                new TreeMap<>(Map.of(ID, new Member(ID, "127.0.0.1", 0, 0, Member.Role.PARTICIPANT, null))), 0);
        Settings settings = new Settings(
                ID,
                true,
                TICK_MILLIS,
                10,
                5,
                PeerLimits.DEFAULT,
                2 * TICK_MILLIS,
                20 * TICK_MILLIS,
                SnapshotLimits.txns(100_000),
                500,
                WriteContext.DEFAULT_MAX_TXN_BYTES,
                ServiceSettings.DEFAULT,
                AuthSettings.DEFAULT,
                new WriteSettings(true, true, true),
                CleanerSettings.DEFAULT,
                MembershipSettings.DEFAULT,
                7);
        replica = new Replica(
                settings, Configurations.of(config), new Recovered(Tree.initial(), List.of(), 0, 0, true), 1_000);
        Effects effects = new Effects();
        replica.start(tick(), effects);
        carryOut(effects.drain());
        scheduler.after(MILLI, this::timePasses);
    }

    private Event.Tick tick() {
        long now = scheduler.nowNanos() + 1_000 * MILLI;
        return new Event.Tick(now, now / MILLI);
    }

    private void timePasses() {
        step(tick());
        scheduler.after(TICK_MILLIS * MILLI / 4, this::timePasses);
    }

    private void step(Event event) {
        Effects effects = new Effects();
        replica.step(tick(), effects);
        replica.step(event, effects);
        while (!logged.isEmpty()
                && logged.getFirst().zxid().isAtMost(replica.tree().zxid())) {
            onCommit.accept(logged.removeFirst());
        }
        carryOut(effects.drain());
    }

    private void carryOut(List<Effect> effects) {
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.SendToClient(ConnectionId to, ServerMessage message) -> {
                    TestConnection connection = open.get(to);
                    if (connection != null) {
                        connection.toClient(() -> connection.listener.onMessage(message));
                    }
                }
                case Effect.CloseConnection(ConnectionId to, var _, var _) -> {
                    TestConnection connection = open.remove(to);
                    if (connection != null) {
                        connection.toClient(connection::notifyLost);
                    }
                }
                case Effect.Append _, Effect.SaveEpochs _, Effect.TakeSnapshot _ -> order(effect);
                default -> {
                    // Log reports and peer effects are not needed.
                }
            }
        }
    }

    private void order(Effect effect) {
        if (effect instanceof Effect.Append(LoggedTxn txn)) {
            logged.add(txn);
        }
        orders.add(effect);
        scheduler.after(
                3 * MILLI,
                () -> step(
                        switch (orders.removeFirst()) {
                            case Effect.Append(LoggedTxn txn) -> new Event.LogFlushed(txn.zxid());
                            case Effect.SaveEpochs(long accepted, long current) ->
                                new Event.EpochsSaved(accepted, current);
                            case Effect.TakeSnapshot(Tree tree) -> new Event.SnapshotTaken(tree.zxid());
                            case Effect other -> throw new IllegalStateException("not ordered: " + other);
                        }));
    }

    @Override
    public Connection connect(int client, ServerId server, Listener listener) {
        return new TestConnection(new ConnectionId(++connections), listener);
    }

    private final class TestConnection implements Connection {
        private final ConnectionId id;
        private final Listener listener;
        private long toServerNanos;
        private long toClientNanos;
        private boolean isGone;

        TestConnection(ConnectionId id, Listener listener) {
            this.id = id;
            this.listener = listener;
        }

        private void toClient(Runnable what) {
            toClientNanos = Math.max(toClientNanos, scheduler.nowNanos() + random.nextLong(10 * MILLI));
            scheduler.at(toClientNanos, () -> {
                if (!isGone) {
                    what.run();
                }
            });
        }

        private void toServer(Event event) {
            toServerNanos = Math.max(toServerNanos, scheduler.nowNanos() + random.nextLong(10 * MILLI));
            scheduler.at(toServerNanos, () -> {
                if (event instanceof Event.ClientHandshake || open.containsKey(id)) {
                    step(event);
                }
            });
            if (random.nextInt(300) == 0) {
                scheduler.at(toServerNanos, () -> {
                    open.remove(id);
                    step(new Event.ClientDisconnected(id));
                });
                toClient(this::notifyLost);
            }
        }

        private void notifyLost() {
            isGone = true;
            listener.onConnectionLost();
        }

        @Override
        public void handshake(ConnectRequest request) {
            open.put(id, this);
            toServer(new Event.ClientHandshake(id, request, "127.0.0.1"));
        }

        @Override
        public void request(int xid, Request request) {
            toServer(new Event.ClientRequest(id, xid, request));
        }

        @Override
        public void close() {
            isGone = true;
            toServer(new Event.ClientDisconnected(id));
        }
    }
}
