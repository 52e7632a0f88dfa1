package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.auth.AuthSettings;
import io.quorate.model.Invariant;
import io.quorate.model.ServerId;
import io.quorate.operation.WriteContext;
import io.quorate.operation.WriteSettings;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.roles.Replica;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.TestConfigs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Several replicas in one thread, with a network, disks and time that a seed controls. Each channel delivers in
/// order; messages on different channels may be reordered.
final class TestEnsemble {
    static final int TICK_MILLIS = 100;

    private static final long CONNECT_TIMEOUT_NANOS = 400_000_000L;

    /// A replica and its disk. The replica is null while the server is down.
    final class Server {
        final ServerId id;
        final TestDisk disk = new TestDisk();

        @Nullable
        Replica replica;

        boolean acceptsLearners;
        boolean acceptsObservers;
        int incarnation;

        Server(long id) {
            this.id = new ServerId(id);
        }

        Replica running() {
            return Objects.requireNonNull(replica);
        }

        void post(Event event) {
            if (replica == null) {
                return;
            }
            onEvent.accept(this, event);
            Effects effects = new Effects();
            replica.step(new Event.Tick(nowNanos, nowMillis()), effects);
            replica.step(event, effects);
            execute(this, effects.drain());
            onStep.accept(this);
        }
    }

    /// One end of a link between a learner and a leader.
    private record End(Server server, int incarnation, LinkId link) {}

    record Reported<T extends Effect.Report>(long atMillis, ServerId server, T report) {}

    final Map<Long, Server> servers = new TreeMap<>();
    final List<TestClient> clients = new ArrayList<>();
    final EnsembleConfig config;
    final List<String> trace = new ArrayList<>();
    final Map<Long, ServerId> leaders = new HashMap<>();
    BiConsumer<Server, Event> onEvent = (_, _) -> {};
    BiConsumer<Server, Effect> onEffect = (_, _) -> {};
    Consumer<Server> onStep = _ -> {};
    Consumer<Effect.EvaluateSaslToken> onSaslToken = _ -> {};
    final List<DisconnectReason> closeReasons = new ArrayList<>();
    final List<ConnectionId> endedSaslExchanges = new ArrayList<>();
    int snapCount = 100_000;
    int recentTxns = 500;
    PeerLimits peers = PeerLimits.DEFAULT;
    AuthSettings auth = AuthSettings.DEFAULT;
    WriteSettings writes = WriteSettings.DEFAULT;
    CleanerSettings cleaner = CleanerSettings.DEFAULT;
    ServiceSettings service = ServiceSettings.DEFAULT;
    MembershipSettings membership = MembershipSettings.DEFAULT;

    Consumer<Effect.SendLog> onSendLog = _ -> {};

    /// While this is false, no transfer from the log files completes.
    BooleanSupplier logTransfersComplete = () -> true;

    /// If set, no search of the log files completes.
    boolean stuckLogSearches;

    /// If set, a search of the log files succeeds, but sending the txns fails.
    boolean logsAreDamaged;

    /// The txn size limits of the servers that do not use the default.
    final Map<Long, TxnLimits> txns = new TreeMap<>();

    /// Whether the oracle permits each server to lead alone; empty if there is no oracle.
    final Map<Long, Boolean> oracle = new TreeMap<>();

    /// A disk makes progress in only one of this many steps, on average.
    int diskSlowness = 1;

    /// The servers whose disks are stalled.
    final Set<Long> stuckDisks = new TreeSet<>();

    private final List<Reported<Effect.Report>> reports = new ArrayList<>();
    private final RandomGenerator random;
    private final Map<String, ArrayDeque<Runnable>> channels = new TreeMap<>();
    private final Map<End, End> links = new HashMap<>();

    /// The links that were closed while they were connecting.
    private final Set<End> dropped = new HashSet<>();

    private final Set<Long> isolated = new TreeSet<>();

    /// The servers whose links stay open but carry no more packets from them, as after a power failure.
    final Set<Long> mute = new TreeSet<>();
    private long nowNanos = 1_000_000_000L;
    private long nextLink;

    TestEnsemble(int size, RandomGenerator random) {
        this(TestConfigs.participants(size), random);
    }

    TestEnsemble(EnsembleConfig config, RandomGenerator random) {
        this.random = random;
        this.config = config;
        config.members().keySet().forEach(server -> servers.put(server.value(), new Server(server.value())));
    }

    Server server(long id) {
        return Objects.requireNonNull(servers.get(id));
    }

    /// Creates a client that receives this ensemble's replies and notices when its connection is closed.
    TestClient client(String name) {
        TestClient client = new TestClient(name);
        clients.add(client);
        return client;
    }

    TestClient connectedClient(String name, long to) {
        TestClient client = client(name);
        connect(client, to);
        return client;
    }

    void connect(TestClient client, long to) {
        client.connect(server(to));
        await(client::isConnected, 5);
    }

    /// Sends a request and runs until its reply has arrived.
    ServerMessage.Reply call(TestClient client, Request request) {
        int xid = client.send(request);
        await(() -> client.replyTo(xid).isPresent(), 5);
        return client.replyTo(xid).orElseThrow();
    }

    Status status(long id) {
        return server(id).running().status();
    }

    Tree tree(long id) {
        return server(id).running().tree();
    }

    static <T> boolean agree(Collection<T> servers, Function<T, ?> property) {
        return servers.stream().map(property).distinct().count() == 1;
    }

    String traceTail() {
        return String.join("\n", trace.subList(Math.max(0, trace.size() - 200), trace.size()));
    }

    <T extends Effect.Report> List<Reported<T>> reports(Class<T> type) {
        return reports.stream()
                .filter(each -> type.isInstance(each.report()))
                .map(each -> new Reported<>(each.atMillis(), each.server(), type.cast(each.report())))
                .toList();
    }

    long nowNanos() {
        return nowNanos;
    }

    long nowMillis() {
        return nowNanos / 1_000_000;
    }

    /// Advances time without running any server, as in a long pause of the whole machine.
    void sleep(int millis) {
        nowNanos += millis * 1_000_000L;
    }

    // ---- crashes, restarts, partitions

    void start(long id) {
        start(id, config);
    }

    /// @param config the configuration in the server's files; used unless the server has saved another one
    void start(long id, EnsembleConfig config) {
        Server server = servers.computeIfAbsent(id, Server::new);
        server.incarnation++;
        Configurations configurations = server.disk.configurations(Configurations.of(config));
        server.replica = new Replica(settings(server.id), configurations, server.disk.recover(), nowMillis());
        Effects effects = new Effects();
        server.running().start(new Event.Tick(nowNanos, nowMillis()), effects);
        execute(server, effects.drain());
    }

    Settings settings(ServerId self) {
        return new Settings(
                self,
                config.members().size() == 1 && membership.aloneIsStandalone(),
                TICK_MILLIS,
                10,
                5,
                peers,
                2 * TICK_MILLIS,
                20 * TICK_MILLIS,
                SnapshotLimits.txns(snapCount),
                recentTxns,
                Settings.MIN_TXN_CACHE_BYTES,
                txns.getOrDefault(self.value(), TxnLimits.uniform(WriteContext.DEFAULT_MAX_TXN_BYTES)),
                service,
                auth,
                writes,
                cleaner,
                membership,
                FailoverSettings.OFF,
                random.nextLong());
    }

    void startAll() {
        servers.keySet().forEach(this::start);
    }

    /// Starts all servers and runs until they serve.
    void startServing() {
        startAll();
        awaitAllServing();
    }

    void startCrashedServers() {
        servers.keySet().stream().filter(id -> server(id).replica == null).forEach(this::start);
    }

    void crash(long id) {
        Server server = server(id);
        server.replica = null;
        server.acceptsLearners = false;
        server.acceptsObservers = false;
        server.disk.crash();
        clients.forEach(client -> client.onServerCrash(server));
        links.keySet().stream().filter(end -> end.server() == server).toList().forEach(this::breakLink);
    }

    /// Partitions the server from all others until {@link #heal}.
    void isolate(long id) {
        isolated.add(id);
        links.keySet().stream()
                .filter(end -> end.server().id.value() == id)
                .toList()
                .forEach(this::breakLink);
    }

    void heal() {
        isolated.clear();
    }

    // ---- running

    @Nullable
    Server leader() {
        return servers.values().stream()
                .filter(server ->
                        serves(server.id.value()) && server.running().status().state() == ServerState.LEADING)
                .findFirst()
                .orElse(null);
    }

    long leaderId() {
        return Objects.requireNonNull(leader(), "there is no leader").id.value();
    }

    boolean leads(long id) {
        return leader() == server(id);
    }

    boolean serves(long id) {
        return server(id).replica != null && status(id).serving();
    }

    boolean allServe() {
        return servers.keySet().stream().allMatch(this::serves);
    }

    void awaitAllServing() {
        await(this::allServe, 20);
    }

    /// Like {@link #runUntil}, but fails with the end of the trace if the time runs out.
    void await(BooleanSupplier done, int seconds) {
        assertThat(runUntil(done, seconds)).as(this::traceTail).isTrue();
    }

    /// Runs until `done`, for at most `seconds` of simulated time.
    boolean runUntil(BooleanSupplier done, int seconds) {
        long end = nowNanos + seconds * 1_000_000_000L;
        while (!done.getAsBoolean()) {
            if (nowNanos > end) {
                return false;
            }
            step();
        }
        return true;
    }

    void run(int millis) {
        long end = nowNanos + millis * 1_000_000L;
        while (nowNanos < end) {
            step();
        }
    }

    /// Takes one random step: delivers a message, completes a storage command, or advances time.
    void step() {
        List<Runnable> possible = new ArrayList<>();
        channels.values().removeIf(ArrayDeque::isEmpty);
        channels.values()
                .forEach(channel -> possible.add(() -> channel.removeFirst().run()));
        for (Server server : servers.values()) {
            if (!server.disk.isIdle() && !stuckDisks.contains(server.id.value()) && random.nextInt(diskSlowness) == 0) {
                possible.add(() -> {
                    Event event = server.disk.executeNext(1 + random.nextInt(5));
                    if (event != null) {
                        server.post(event);
                    }
                });
            }
        }
        if (possible.isEmpty() || random.nextInt(20) == 0) {
            passTime(possible.isEmpty() && servers.values().stream().allMatch(server -> server.disk.isIdle()));
        } else {
            possible.get(random.nextInt(possible.size())).run();
        }
    }

    /// Runs with disks and CPUs that take no time, and with the same delay for every message.
    ///
    /// @return the number of consecutive one-way trips until `done`, at most `max`
    int tripsUntil(BooleanSupplier done, int max) {
        int trips = 0;
        finishDisks();
        while (!done.getAsBoolean() && trips < max) {
            trips++;
            List<Runnable> inFlight =
                    channels.values().stream().flatMap(ArrayDeque::stream).toList();
            channels.clear();
            inFlight.forEach(Runnable::run);
            finishDisks();
        }
        return trips;
    }

    private void finishDisks() {
        for (Server server : servers.values()) {
            while (!server.disk.isIdle() && !stuckDisks.contains(server.id.value())) {
                Event event = server.disk.executeNext(1);
                if (event != null) {
                    server.post(event);
                }
            }
        }
    }

    private void passTime(boolean idle) {
        long next = servers.values().stream()
                .filter(server -> server.replica != null)
                .mapToLong(server -> server.running().wakeAtNanos())
                .min()
                .orElse(Long.MAX_VALUE);
        nowNanos = idle ? Math.max(nowNanos + 1_000_000, Math.min(next, nowNanos + 50_000_000)) : nowNanos + 1_000_000;
        for (Server server : servers.values()) {
            Boolean mayLeadAlone = oracle.get(server.id.value());
            if (mayLeadAlone != null) {
                server.post(new Event.OracleRead(mayLeadAlone, nowNanos));
            }
            if (server.replica != null && nowNanos >= server.replica.wakeAtNanos()) {
                server.post(new Event.Tick(nowNanos, nowMillis()));
            }
        }
    }

    // ---- executing effects

    private void execute(Server server, List<Effect> effects) {
        for (Effect effect : effects) {
            onEffect.accept(server, effect);
            switch (effect) {
                case Effect.SendToClient send ->
                    clientsOn(send.connection()).forEach(client -> client.onMessage(send.message()));
                case Effect.CloseConnection close -> {
                    closeReasons.add(close.reason());
                    clientsOn(close.connection()).forEach(TestClient::onConnectionLost);
                }
                case Effect.EvaluateSaslToken negotiate -> onSaslToken.accept(negotiate);
                case Effect.EndSaslExchange(ConnectionId connection) -> endedSaslExchanges.add(connection);
                case Effect.SendNotification(ServerId to, var notification) -> {
                    Server other = servers.get(to.value());
                    if (other != null) {
                        send(
                                server,
                                other,
                                "election",
                                () -> other.post(new Event.NotificationReceived(server.id, notification)));
                    }
                }
                case Effect.ConnectToLeader(LinkId link, ServerId leader, long _) ->
                    connect(
                            server,
                            link,
                            leader,
                            () -> server(leader.value()).acceptsLearners,
                            nowNanos + CONNECT_TIMEOUT_NANOS);
                case Effect.ConnectToObserverMaster(LinkId link, ServerId master, long _) ->
                    connect(
                            server,
                            link,
                            master,
                            () -> server(master.value()).acceptsObservers,
                            nowNanos + CONNECT_TIMEOUT_NANOS);
                case Effect.AcceptObservers(boolean open) -> server.acceptsObservers = open;
                case Effect.AcceptLearners(boolean open) -> server.acceptsLearners = open;
                case Effect.SendToPeer(LinkId link, PeerMessage message) -> sendOn(server, link, message);
                case Effect.SendSnapshot(LinkId link, var tree, var _) ->
                    deliver(server, link, to -> new Event.SnapshotReceived(to, tree));
                case Effect.SearchLog command -> {
                    if (!stuckLogSearches) {
                        postLater(server, () -> server.disk.search(command));
                    }
                }
                case Effect.SendLog command -> sendLog(server, command);
                case Effect.CloseLink(LinkId link) -> drop(new End(server, server.incarnation, link));
                case Effect.StorageCommand command -> server.disk.submit(command);
                case Effect.Report report -> report(server, report);
            }
        }
    }

    private Stream<TestClient> clientsOn(ConnectionId connection) {
        return clients.stream().filter(client -> client.usesConnection(connection));
    }

    /// Delivers the result of a background thread in a later step.
    private void postLater(Server server, Supplier<Event> answer) {
        int incarnation = server.incarnation;
        channel("log of " + server.id).add(() -> {
            if (server.incarnation == incarnation) {
                server.post(answer.get());
            }
        });
    }

    private void sendLog(Server server, Effect.SendLog command) {
        onSendLog.accept(command);
        if (logsAreDamaged) {
            postLater(server, () -> new Event.LogUnavailable(command.link(), "it is damaged"));
            return;
        }
        for (LoggedTxn txn : server.disk.history(command.from(), command.upTo())) {
            sendOn(server, command.link(), new PeerMessage.Proposal(txn));
            sendOn(server, command.link(), new PeerMessage.Commit(txn.zxid()));
        }
        completeLogTransfer(server, command.link());
    }

    private void completeLogTransfer(Server server, LinkId link) {
        channel("log of " + server.id).add(() -> {
            if (!logTransfersComplete.getAsBoolean()) {
                completeLogTransfer(server, link);
            } else if (links.containsKey(new End(server, server.incarnation, link))) {
                server.post(new Event.LogSent(link));
            }
        });
    }

    private void report(Server server, Effect.Report report) {
        reports.add(new Reported<>(nowMillis(), server.id, report));
        trace.add(nowMillis() + " " + server.id + " " + report);
        if (report instanceof Effect.StateChanged(ServerState _, String detail)
                && detail.equals("leading - broadcast")) {
            // The status is published only after the step, so the epoch is read from the disk.
            long epoch = server.disk.recover().currentEpoch();
            ServerId former = leaders.put(epoch, server.id);
            Invariant.check(
                    former == null || former.equals(server.id),
                    "epoch %s has two leaders, %s and %s",
                    epoch,
                    Objects.toString(former),
                    server.id);
        }
    }

    private void send(Server from, Server to, String kind, Runnable delivery) {
        if (isolated.contains(from.id.value()) || isolated.contains(to.id.value())) {
            return;
        }
        channel(kind + " " + from.id + " to " + to.id).add(delivery);
    }

    private ArrayDeque<Runnable> channel(String name) {
        return channels.computeIfAbsent(name, _ -> new ArrayDeque<>());
    }

    /// Retries for a while, as the transport does, because the leader may finish its election later than the
    /// follower.
    private void connect(Server learner, LinkId link, ServerId leaderId, BooleanSupplier accepts, long untilNanos) {
        Server leader = server(leaderId.value());
        int incarnation = learner.incarnation;
        channel("dial " + learner.id + " " + link.value()).add(() -> {
            if (learner.incarnation != incarnation
                    || learner.replica == null
                    || dropped.remove(new End(learner, incarnation, link))) {
                return;
            }
            boolean reachable = leader.replica != null
                    && accepts.getAsBoolean()
                    && !isolated.contains(learner.id.value())
                    && !isolated.contains(leaderId.value());
            if (!reachable && nowNanos < untilNanos) {
                connect(learner, link, leaderId, accepts, untilNanos);
                return;
            }
            if (!reachable) {
                learner.post(new Event.LinkLost(link));
                return;
            }
            End near = new End(learner, learner.incarnation, link);
            End far = new End(leader, leader.incarnation, new LinkId(++nextLink));
            links.put(near, far);
            links.put(far, near);
            leader.post(new Event.LearnerConnected(far.link()));
            learner.post(new Event.LeaderConnected(link));
        });
    }

    private void sendOn(Server server, LinkId link, PeerMessage message) {
        deliver(server, link, to -> switch (message) {
            case PeerMessage.FromLeader fromLeader when link.value() > 0 -> new Event.FromLeader(to, fromLeader);
            case PeerMessage.FromLearner fromLearner -> new Event.FromLearner(to, fromLearner);
            case PeerMessage.FromLeader fromLeader -> new Event.FromLeader(to, fromLeader);
        });
    }

    private void deliver(Server from, LinkId link, Function<LinkId, Event> event) {
        End near = new End(from, from.incarnation, link);
        End far = links.get(near);
        if (far != null && !mute.contains(from.id.value())) {
            channel("link " + near.server().id + " " + near.incarnation() + " " + link.value())
                    .add(() -> {
                        if (links.get(far) != null && far.server().incarnation == far.incarnation()) {
                            far.server().post(event.apply(far.link()));
                        }
                    });
        }
    }

    private void drop(End end) {
        if (links.containsKey(end)) {
            breakLink(end);
        } else {
            dropped.add(end);
        }
    }

    /// Discards the messages in flight. Both ends get LinkLost in a later step.
    private void breakLink(End near) {
        End far = links.remove(near);
        if (far == null) {
            return;
        }
        links.remove(far);
        for (End end : List.of(near, far)) {
            channel("lost " + end.server().id + " " + end.link().value()).add(() -> {
                if (end.server().incarnation == end.incarnation()) {
                    end.server().post(new Event.LinkLost(end.link()));
                }
            });
        }
    }
}
