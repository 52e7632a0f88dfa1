package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.ConnectionId;
import io.quorate.simulation.report.Tally;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The simulated world of one run: time, randomness, machines and network. {@link #step} advances it, and
/// {@link Fate} injects faults.
public final class World implements ClientPorts {
    private final Setting setting;
    private final Chance chance;
    private final Witness witness;
    private final Foreign.Settlement settlement;
    private final Timeline timeline = new Timeline();
    private final Tally tally = new Tally();
    private final EnsembleConfig config;
    private final SortedMap<ServerId, Machine> machines = new TreeMap<>();
    private final Map<String, Path> paths = new TreeMap<>();
    private final Links links = new Links(this);
    private final Elections elections = new Elections(this);
    private final Roster roster;
    private Gate gate = new Gate() {};
    private long lastConnection;

    /// All servers are stopped at first.
    public World(Setting setting, Chance chance, Witness witness, Foreign.Settlement settlement) {
        this.settlement = settlement;
        this.setting = setting;
        this.chance = chance;
        this.witness = witness;
        config = setting.membership().first(setting.servers());
        for (long i = 1; i <= setting.machines(); i++) {
            ServerId id = new ServerId(i);
            machines.put(id, new Machine(this, id));
        }
        roster = new Roster(this);
    }

    /// Runs the next scheduled task.
    public void step() {
        timeline.step();
    }

    /// Runs all tasks that are due until `nanos`.
    public void runUntil(long nanos) {
        timeline.runUntil(nanos);
    }

    public Setting setting() {
        return setting;
    }

    public Chance chance() {
        return chance;
    }

    public Timeline timeline() {
        return timeline;
    }

    /// The initial configuration.
    public EnsembleConfig config() {
        return config;
    }

    public Roster roster() {
        return roster;
    }

    public Tally tally() {
        return tally;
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
    public ServerId leading() {
        return leader().id();
    }

    /// The leader, or the first server if there is no leader.
    Machine leader() {
        return machines.values().stream()
                .filter(machine -> machine.isUp() && machine.status().state() == ServerState.LEADING)
                .findFirst()
                .orElseGet(() -> machines.firstEntry().getValue());
    }

    public void setGate(Gate gate) {
        this.gate = gate;
    }

    Gate gate() {
        return gate;
    }

    Witness witness() {
        return witness;
    }

    Links links() {
        return links;
    }

    Elections elections() {
        return elections;
    }

    @Nullable
    Foreign foreignAt(ServerId id) {
        return settlement.at(id, setting);
    }

    void count(String what) {
        tally.count(what);
    }

    // ---- network

    Path path(Machine from, Machine to) {
        return path("s" + from.id(), "s" + to.id());
    }

    /// The network path between two hosts. `s1` is server 1, and `c1` is client 1.
    Path path(String from, String to) {
        return paths.computeIfAbsent(from + ">" + to, name -> {
            RandomGenerator random = chance.stream("path " + name);
            long latency = TimeUnit.MICROSECONDS.toNanos(setting.latencyMicros());
            long usual = latency / 2 + random.nextLong(latency);
            boolean betweenServers = from.startsWith("s") && to.startsWith("s");
            return new Path(timeline, random, usual, betweenServers ? setting.bytesPerSecond() : 0);
        });
    }

    Collection<Path> paths() {
        return paths.values();
    }

    @Override
    public Connection connect(int client, ServerId server, Listener listener) {
        String near = "c" + client;
        String far = "s" + server;
        ClientWire.Channels channels =
                new ClientWire.Channels(new Channel(timeline, path(near, far)), new Channel(timeline, path(far, near)));
        ConnectionId id = new ConnectionId(++lastConnection);
        ClientWire wire = new ClientWire(machine(server), id, "10.0.0." + (client % 250), channels, listener);
        wire.connect();
        return wire;
    }
}
