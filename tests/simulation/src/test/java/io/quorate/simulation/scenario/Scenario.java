package io.quorate.simulation.scenario;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.Recovered;
import io.quorate.replica.Status;
import io.quorate.simulation.CheckedWorld;
import io.quorate.simulation.checker.SingleServerChecker;
import io.quorate.simulation.client.ClientEnvironment;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.CompositeListener;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.FaultInjector;
import io.quorate.simulation.world.ForeignServer;
import io.quorate.simulation.world.Interceptor;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.simulation.world.Trace;
import io.quorate.simulation.world.World;
import io.quorate.simulation.world.ZooKeeperBug;
import io.quorate.simulation.world.ZooKeeperPeers;
import io.quorate.simulation.zookeeper.ModelDisk;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A simulated ensemble with checkers, for scripted scenarios. Servers are identified by their ids. All waits
/// use virtual time, and fail after a timeout.
final class Scenario {
    private static final long TIMEOUT_SECONDS = 300;
    private static final int SESSION_TIMEOUT_MILLIS = 20_000;

    /// A disk operation number that is never reached.
    private static final int NEVER = Integer.MAX_VALUE;

    private static final int TRACED_STEPS = 150;
    /// The largest txn that a server with default settings can read.
    private static final int LARGEST_TXN_BYTES = 2_097_150;

    private final @Nullable CheckedWorld checked;
    private final World world;
    private final FaultInjector faults;
    private final Trace trace;
    private final ClientEnvironment environment;
    private final Rules rules = new Rules();
    private int clients;

    private Scenario(EnsembleSettings setting, long seed) {
        checked = new CheckedWorld(setting, new RandomStreams(seed));
        world = checked.world();
        faults = checked.faults();
        trace = checked.trace();
        environment = checked.environment();
        world.setInterceptor(rules);
    }

    /// With only these checkers.
    private Scenario(EnsembleSettings setting, RandomStreams randomStreams, SimulationListener... checkers) {
        checked = null;
        CompositeListener listeners = new CompositeListener();
        world = new World(setting, randomStreams, listeners, ModelDisk::at);
        faults = new FaultInjector(world);
        trace = new Trace(world.scheduler()::nowNanos, TRACED_STEPS);
        listeners.add(trace);
        listeners.add(checkers);
        environment = CheckedWorld.environment(world, _ -> {});
        world.setInterceptor(rules);
    }

    /// All servers are stopped at first.
    static Scenario of(int servers) {
        return of(servers, 1);
    }

    static Scenario of(int servers, long seed) {
        return of(servers, 1000, 500, seed);
    }

    /// Servers take a snapshot every `snapCount` txns, and cache at most `recentTxns` txns after a restart.
    static Scenario of(int servers, int snapCount, int recentTxns) {
        return of(servers, snapCount, recentTxns, 1);
    }

    static Scenario of(int servers, int snapCount, int recentTxns, long seed) {
        EnsembleSettings.Builder settings = settings(servers);
        settings.snapCount = snapCount;
        settings.recentTxns = recentTxns;
        return new Scenario(settings.build(), seed);
    }

    /// An ensemble whose settings differ from the defaults.
    static Scenario of(int servers, Consumer<EnsembleSettings.Builder> changes) {
        EnsembleSettings.Builder settings = settings(servers);
        changes.accept(settings);
        return new Scenario(settings.build(), 1);
    }

    /// An ensemble without checkers, for servers that start with existing data or receive illegal messages.
    static Scenario unchecked(int servers) {
        return unchecked(servers, 1, _ -> {});
    }

    static Scenario unchecked(int servers, long seed, Consumer<EnsembleSettings.Builder> changes) {
        EnsembleSettings.Builder settings = settings(servers);
        changes.accept(settings);
        return new Scenario(settings.build(), new RandomStreams(seed));
    }

    /// Servers that may have several histories, so that only a {@link SingleServerChecker} applies.
    static Scenario withHistories(int servers, long seed, Consumer<EnsembleSettings.Builder> changes) {
        EnsembleSettings.Builder settings = settings(servers);
        changes.accept(settings);
        EnsembleSettings setting = settings.build();
        return new Scenario(setting, new RandomStreams(seed), new SingleServerChecker(setting, new Counters()));
    }

    /// A mixed ensemble whose ZooKeeper models have the given bugs.
    ///
    /// @param others a bit mask of the models; bit 0 is server 1
    static Scenario mixed(int servers, long others, ZooKeeperBug... bugs) {
        return of(servers, zooKeepers(others, bugs));
    }

    /// The settings of {@link #mixed}.
    static Consumer<EnsembleSettings.Builder> zooKeepers(long others, ZooKeeperBug... bugs) {
        return settings -> {
            settings.others = new ZooKeeperPeers(others, Set.of(bugs), ZooKeeperPeers.MIN_DEPTH_LIMIT);
            settings.extensions = false;
        };
    }

    /// An ensemble that holds clients and detects silence, as a real one does by default.
    static Scenario withFailover(int servers, Consumer<EnsembleSettings.Builder> changes) {
        return of(servers, changes.andThen(settings -> settings.failover = FailoverSettings.EARLY_ELECTIONS));
    }

    /// A reconfigurable mixed ensemble without checkers. Only the models check their own limits.
    ///
    /// @param spares the number of spare machines; their ids follow those of the servers
    static Scenario reconfigurableMixed(int servers, int spares, long others) {
        EnsembleSettings.Builder settings = settings(servers);
        settings.membership = new Membership(true, 0, spares, false, 0);
        settings.others = new ZooKeeperPeers(others, Set.of(), ZooKeeperPeers.MIN_DEPTH_LIMIT);
        return new Scenario(settings.build(), new RandomStreams(1));
    }

    private static EnsembleSettings.Builder settings(int servers) {
        EnsembleSettings.Builder settings = new EnsembleSettings.Builder();
        settings.servers = servers;
        settings.extensions = true;
        settings.maxRecordBytes = LARGEST_TXN_BYTES;
        return settings;
    }

    Trace trace() {
        return trace;
    }

    World world() {
        return world;
    }

    FaultInjector faults() {
        return faults;
    }

    ClientEnvironment environment() {
        return environment;
    }

    // ---- time

    /// Runs the simulation until the condition holds.
    void until(String what, BooleanSupplier condition) {
        long end = world().scheduler().nowNanos() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        runWithTrace(() -> {
            while (!condition.getAsBoolean()) {
                if (world().scheduler().nowNanos() > end) {
                    throw new AssertionError("timed out waiting until " + what);
                }
                world().scheduler().step();
            }
        });
    }

    void pass(long seconds) {
        passMillis(TimeUnit.SECONDS.toMillis(seconds));
    }

    void passMillis(long millis) {
        runWithTrace(() -> world().runUntil(world().scheduler().nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis)));
    }

    /// The virtual time that passes during `what`.
    long millisOf(Runnable what) {
        long begin = world.scheduler().nowNanos();
        what.run();
        return TimeUnit.NANOSECONDS.toMillis(world.scheduler().nowNanos() - begin);
    }

    private void runWithTrace(Runnable what) {
        try {
            what.run();
        } catch (RuntimeException | Error failure) {
            failure.addSuppressed(new Throwable("last events:\n" + trace));
            throw failure;
        }
    }

    // ---- servers

    /// Starts servers, and waits until they serve.
    Scenario start(int... servers) {
        launch(servers);
        awaitServing(servers);
        return this;
    }

    /// Cuts the power of these servers, starts them again, and waits until they serve.
    void restart(int... servers) {
        crash(servers);
        start(servers);
    }

    /// Starts servers without waiting.
    void launch(int... servers) {
        Arrays.stream(servers).forEach(faults::start);
    }

    Scenario startAll() {
        return start(allServers());
    }

    int[] allServers() {
        return world().machines().stream()
                .mapToInt(machine -> (int) machine.id().value())
                .toArray();
    }

    /// Cuts the power of these servers.
    void crash(int... servers) {
        Arrays.stream(servers).forEach(faults::powerOff);
    }

    void crashAll() {
        faults.powerOffAll();
    }

    /// Starts servers on spare machines, and waits until they follow as non-voters.
    void install(int... servers) {
        Arrays.stream(servers).forEach(faults::install);
        awaitServing(servers);
    }

    /// Runs `quorate recover` on the best server that is not `lost`, and returns that server, which is stopped.
    int recover(List<Integer> lost) {
        return (int) requireNonNull(requireNonNull(checked).recoverMajority(lost, List.of(), false))
                .value();
    }

    /// The ids of the members of the newest configuration.
    int[] members() {
        return world.operatorView().newest().members().keySet().stream()
                .mapToInt(member -> (int) member.value())
                .toArray();
    }

    boolean isUp(int server) {
        return machine(server).isUp();
    }

    void awaitDown(int server) {
        until("server " + server + " is down", () -> machine(server).isDown());
    }

    boolean isServing(int server) {
        return isUp(server) && status(server).serving();
    }

    void awaitServing(int... servers) {
        until(
                "servers " + Arrays.toString(servers) + " serve",
                () -> Arrays.stream(servers).allMatch(this::isServing));
    }

    boolean isLeading(int server) {
        return isServing(server) && status(server).state() == ServerState.LEADING;
    }

    /// Waits for one of these servers to lead.
    int awaitLeader(int... among) {
        until(
                "one of " + Arrays.toString(among) + " leads",
                () -> Arrays.stream(among).anyMatch(this::isLeading));
        return Arrays.stream(among).filter(this::isLeading).findFirst().orElseThrow();
    }

    int leader() {
        return awaitLeader(allServers());
    }

    /// All servers except the leader.
    int[] followers() {
        return others(leader());
    }

    /// All servers except the given ones.
    int[] others(int... but) {
        return Arrays.stream(allServers())
                .filter(server -> Arrays.stream(but).noneMatch(one -> one == server))
                .toArray();
    }

    /// Partitions these servers from the others.
    void isolate(Integer... servers) {
        faults.partition(List.of(servers));
    }

    void heal() {
        faults.heal();
    }

    /// Fails all disk operations of one kind, until the disk is repaired.
    void failDisk(int server, DiskOperation kind) {
        faults.failDisk(server, NEVER);
        machine(server).disk().failFromOperation(1, EnumSet.of(kind));
    }

    /// Waits until a server is in the LOOKING state.
    void awaitLooking(int server) {
        until(
                "server " + server + " looks for a leader",
                () -> isUp(server) && status(server).state() == ServerState.LOOKING);
    }

    Machine machine(int server) {
        return world().machine(new ServerId(server));
    }

    Status status(int server) {
        return machine(server).status();
    }

    Tree tree(int server) {
        return machine(server).tree();
    }

    /// The state that a restart of the server would recover.
    Recovered disk(int server) {
        return machine(server).reload();
    }

    boolean diskHas(int server, String path) {
        return disk(server).tree().find(path) != null;
    }

    /// The mode of the last synchronization that a leader began with this server: `diff`, `trunc` or `snap`.
    String syncModeOf(int server) {
        return rules.syncModeOf(new ServerId(server));
    }

    /// Writes the same initial state to all disks. Call this before any server starts.
    void beginWith(Tree past, LoggedTxn... log) {
        for (int server : allServers()) {
            beginWith(server, past, log);
        }
    }

    /// Writes an initial state to one server's disk.
    void beginWith(int server, Tree past, LoggedTxn... log) {
        ForeignServer foreign = machine(server).foreign();
        if (foreign != null) {
            foreign.setInitialState(past);
            return;
        }
        FaultyDisk disk = machine(server).disk();
        disk.wipe();
        new DiskCopy(disk, world.setting().storage()).fill(past, log);
    }

    // ---- rules for specific effects and events

    /// From now on, drops the matching effects and events of a server.
    void drop(int server, Predicate<Object> moment) {
        rules.add(server, moment, Interceptor.Decision.DROP);
    }

    /// Kills the server right before the first matching effect or event.
    void killBefore(int server, Predicate<Object> moment) {
        rules.addOnce(server, moment, Interceptor.Decision.KILL_BEFORE);
    }

    void killAfter(int server, Predicate<Object> moment) {
        rules.addOnce(server, moment, Interceptor.Decision.KILL_AFTER);
    }

    /// Drops only the first matching effect or event.
    void dropFirst(int server, Predicate<Object> moment) {
        rules.addOnce(server, moment, Interceptor.Decision.DROP);
    }

    /// The result tells whether the server has reached a matching effect or event.
    Match.Latch watch(int server, Predicate<Object> moment) {
        return onFirst(server, moment, () -> {});
    }

    /// Like {@link #watch}, for any server.
    BooleanSupplier watchAll(Predicate<Object> moment) {
        List<Match.Latch> latches = Arrays.stream(allServers())
                .mapToObj(server -> watch(server, moment))
                .toList();
        return () -> latches.stream().anyMatch(Match.Latch::hasMatched);
    }

    /// Like {@link #watch}, and runs `action` right before the first match.
    Match.Latch onFirst(int server, Predicate<Object> moment, Runnable action) {
        Match.Latch latch = new Match.Latch(moment, action);
        rules.add(server, latch, Interceptor.Decision.PASS);
        return latch;
    }

    /// Removes all rules.
    void clearRules() {
        rules.clear();
    }

    // ---- clients

    /// A client with a new session on a server.
    ScriptedClient client(int server) {
        return client(server, SESSION_TIMEOUT_MILLIS);
    }

    ScriptedClient client(int server, int timeoutMillis) {
        return new ScriptedClient(this, ++clients, timeoutMillis).connectTo(server);
    }

    /// A client that allows read-only mode, with a new session on a server.
    ScriptedClient readOnlyClient(int server) {
        return new ScriptedClient(this, ++clients, SESSION_TIMEOUT_MILLIS)
                .allowReadOnly()
                .connectTo(server);
    }

    // ---- common setups

    /// The leader logs a create from `client` without sending the proposal, and is killed.
    void logsAloneAndCrashes(int leader, ScriptedClient client, String path) {
        drop(leader, Match.sends(PeerMessage.Proposal.class));
        killBefore(leader, Match.handles(Event.LogFlushed.class));
        client.createAsync(path);
        awaitDown(leader);
        clearRules();
        assertThat(diskHas(leader, path)).as("the orphan is on disk").isTrue();
    }

    /// The leader commits `/common`, logs `/orphan` alone, and is killed.
    ///
    /// @return the client that sent both
    ScriptedClient crashWithOrphan(int leader) {
        ScriptedClient client = client(leader);
        client.create("/common");
        logsAloneAndCrashes(leader, client, "/orphan");
        return client;
    }

    /// Stops a server, creates `/missed1` to `/missed9`, and restarts the others, which clears their cached
    /// txns.
    ///
    /// @return the leader of the others
    int fallBehind(int server) {
        crash(server);
        ScriptedClient client = client(awaitLeader(others(server)));
        for (int i = 1; i <= 9; i++) {
            client.create("/missed" + i);
        }
        restart(others(server));
        return awaitLeader(others(server));
    }

    // ---- final checks

    /// Ends all faults, and asserts that all members converge to the same state in memory and on disk.
    void assertConverges() {
        clearRules();
        if (checked == null) {
            faults.endAllFaults();
            until(
                    "all servers hold the same",
                    () -> Arrays.stream(allServers())
                            .allMatch(server ->
                                    isServing(server) && tree(server).zxid().equals(tree(1).zxid())));
        } else {
            runWithTrace(() -> checked.endFaultsAndRecover(new Clients(0, environment, world.randomStreams())));
        }
        until("the disks have caught up", () -> Arrays.stream(correctMembers()).allMatch(this::isDiskUpToDate));
        Tree first = tree(members()[0]);
        for (int server : correctMembers()) {
            assertThat(tree(server).zxid()).isEqualTo(first.zxid());
            assertThat(tree(server).digest()).isEqualTo(first.digest());
            assertThat(disk(server).tree().zxid()).isEqualTo(first.zxid());
        }
    }

    private int[] correctMembers() {
        boolean onlyOurs = world.setting().others().areFaulty();
        return Arrays.stream(members())
                .filter(server -> !(onlyOurs && machine(server).isForeign()))
                .toArray();
    }

    private boolean isDiskUpToDate(int server) {
        return disk(server).tree().zxid().equals(tree(server).zxid());
    }

    void assertConvergesWith(String... paths) {
        assertConverges();
        assertAllHave(paths);
    }

    /// Asserts that every member has these znodes.
    void assertAllHave(String... paths) {
        for (int server : correctMembers()) {
            for (String path : paths) {
                assertThat(tree(server).find(path))
                        .as("%s on server %d", path, server)
                        .isNotNull();
            }
        }
    }

    void assertNoneHas(String path) {
        for (int server : members()) {
            assertThat(tree(server).find(path))
                    .as("%s on server %d", path, server)
                    .isNull();
        }
    }
}
