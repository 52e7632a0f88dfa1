package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.ConnectionId;
import io.quorate.simulation.report.Counters;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The simulated world of one run: time, randomness, machines and network. Its {@link Scheduler} advances it, and
/// {@link FaultInjector} injects faults.
public final class World implements ClientNetwork {
    private final EnsembleSettings setting;
    private final RandomStreams randomStreams;
    private final SimulationListener listeners;
    private final ForeignServer.Factory foreignServers;
    private final Scheduler scheduler = new Scheduler();
    private final Counters counters = new Counters();
    private final EnsembleConfig config;
    private final SortedMap<ServerId, Machine> machines = new TreeMap<>();
    private final Map<String, NetworkPath> paths = new TreeMap<>();
    private final LearnerConnector links = new LearnerConnector(this);
    private final ElectionNetwork elections = new ElectionNetwork(this);
    private final OperatorView operatorView;
    private Interceptor interceptor = new Interceptor() {};
    private long lastConnection;
    private long recoveredEpoch;
    private boolean hasRareDelays = true;

    /// All servers are stopped at first.
    public World(
            EnsembleSettings setting,
            RandomStreams randomStreams,
            SimulationListener listeners,
            ForeignServer.Factory foreignServers) {
        this.foreignServers = foreignServers;
        this.setting = setting;
        this.randomStreams = randomStreams;
        this.listeners = listeners;
        config = setting.membership().initialConfig(setting.servers());
        for (long i = 1; i <= setting.machines(); i++) {
            ServerId id = new ServerId(i);
            machines.put(id, new Machine(this, id));
        }
        operatorView = new OperatorView(this);
    }

    /// Runs all tasks that are due until `nanos`.
    public void runUntil(long nanos) {
        scheduler.runUntil(nanos);
    }

    public EnsembleSettings setting() {
        return setting;
    }

    public RandomStreams randomStreams() {
        return randomStreams;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    /// The initial configuration.
    public EnsembleConfig config() {
        return config;
    }

    public OperatorView operatorView() {
        return operatorView;
    }

    public Counters counters() {
        return counters;
    }

    /// Sorted by id.
    public Collection<Machine> machines() {
        return Collections.unmodifiableCollection(machines.values());
    }

    public Machine machine(ServerId id) {
        Machine machine = machines.get(id);
        if (machine == null) {
            throw new IllegalArgumentException("there is no server " + id + " among " + machines.keySet());
        }
        return machine;
    }

    /// The id of {@link #leader}.
    public ServerId leaderId() {
        return leader().id();
    }

    /// The leader, or the first server if there is no leader.
    Machine leader() {
        return machines.values().stream()
                .filter(machine -> machine.isUp() && machine.status().state() == ServerState.LEADING)
                .findFirst()
                .orElseGet(() -> machines.firstEntry().getValue());
    }

    /// The epoch with which the latest recovery began; 0 if there was none, or the operator has abandoned it.
    public long recoveredEpoch() {
        return recoveredEpoch;
    }

    void onRecovery(long epoch, EnsembleConfig members) {
        recoveredEpoch = epoch;
        operatorView.observe(members);
    }

    void onRecoveryAbandoned() {
        operatorView.forget(Zxid.startOf(recoveredEpoch).value());
        recoveredEpoch = 0;
    }

    public void setInterceptor(Interceptor interceptor) {
        this.interceptor = interceptor;
    }

    /// From now on, no packet and no flush takes far longer than usual by chance. For scenarios that measure time.
    public void endRareDelays() {
        hasRareDelays = false;
    }

    boolean hasRareDelays() {
        return hasRareDelays;
    }

    Interceptor interceptor() {
        return interceptor;
    }

    public SimulationListener listeners() {
        return listeners;
    }

    LearnerConnector links() {
        return links;
    }

    ElectionNetwork elections() {
        return elections;
    }

    @Nullable
    ForeignServer foreignAt(ServerId id) {
        return foreignServers.at(id, setting);
    }

    void count(String what) {
        counters.count(what);
    }

    // ---- network

    NetworkPath path(Machine from, Machine to) {
        return path("s" + from.id(), "s" + to.id());
    }

    /// The network path between two hosts. `s1` is server 1, and `c1` is client 1.
    NetworkPath path(String from, String to) {
        return paths.computeIfAbsent(from + ">" + to, name -> {
            RandomGenerator random = randomStreams.stream("path " + name);
            long latency = TimeUnit.MICROSECONDS.toNanos(setting.latencyMicros());
            long usual = latency / 2 + random.nextLong(latency);
            boolean betweenServers = from.startsWith("s") && to.startsWith("s");
            return new NetworkPath(
                    scheduler, random, usual, betweenServers ? setting.bytesPerSecond() : 0, this::hasRareDelays);
        });
    }

    /// Cuts all paths between these machines and the others.
    void partition(List<Machine> side) {
        for (Machine one : machines.values()) {
            for (Machine other : machines.values()) {
                if (side.contains(one) != side.contains(other)) {
                    path(one, other).cut();
                }
            }
        }
    }

    Collection<NetworkPath> paths() {
        return paths.values();
    }

    @Override
    public Connection connect(int client, ServerId server, Listener listener) {
        String near = "c" + client;
        String far = "s" + server;
        Channel up = new Channel(scheduler, path(near, far));
        Channel down = new Channel(scheduler, path(far, near));
        ConnectionId id = new ConnectionId(++lastConnection);
        ClientConnection wire =
                new ClientConnection(scheduler, machine(server), id, "10.0.0." + (client % 250), up, down, listener);
        wire.connect();
        return wire;
    }
}
