package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.EpochLimits;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Status;
import io.quorate.simulation.JudgedWorld;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.client.Surroundings;
import io.quorate.simulation.world.Chance;
import io.quorate.simulation.world.Fate;
import io.quorate.simulation.world.Foreign;
import io.quorate.simulation.world.Gate;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.Misdeed;
import io.quorate.simulation.world.Others;
import io.quorate.simulation.world.Setting;
import io.quorate.simulation.world.Trace;
import io.quorate.simulation.world.Witness;
import io.quorate.simulation.world.Witnesses;
import io.quorate.simulation.world.World;
import io.quorate.simulation.zookeeper.ModelFactory;
import io.quorate.storage.memory.DiskOperation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A simulated ensemble with checkers, for scripted scenarios. Servers are identified by their ids. All waits
/// use virtual time, and fail after a timeout.
final class Stage {
    private static final long PATIENCE_SECONDS = 300;
    private static final int SESSION_TIMEOUT_MILLIS = 20_000;

    /// A disk operation number that is never reached.
    private static final int NEVER = Integer.MAX_VALUE;

    private static final int TRACED_STEPS = 150;

    private final @Nullable JudgedWorld judged;
    private final World world;
    private final Fate fate;
    private final Trace trace;
    private final Surroundings surroundings;
    private final Rules rules = new Rules();
    private final List<Guest> guests = new ArrayList<>();

    private Stage(Setting setting, long seed) {
        judged = new JudgedWorld(setting, new Chance(seed));
        world = judged.world();
        fate = judged.fate();
        trace = judged.trace();
        surroundings = judged.surroundings();
        world.setGate(rules);
    }

    /// Without checkers.
    private Stage(Setting setting) {
        judged = null;
        List<Witness> all = new ArrayList<>();
        world = new World(setting, new Chance(1), new Witnesses(all), new ModelFactory());
        fate = new Fate(world);
        trace = new Trace(world.timeline()::nowNanos, TRACED_STEPS);
        all.add(trace);
        List<ServerId> servers = world.machines().stream().map(Machine::id).toList();
        surroundings = new Surroundings(
                world,
                world.timeline(),
                servers,
                setting.tickMillis(),
                setting.extensions(),
                entry -> {},
                world.tally());
        world.setGate(rules);
    }

    /// An ensemble without checkers, for servers that start with existing data or receive illegal messages.
    static Stage unjudged(int servers) {
        return new Stage(Scenery.of(servers, 1000, 500));
    }

    /// A mixed ensemble whose ZooKeeper models have the given bugs.
    ///
    /// @param others a bit mask of the models; bit 0 is server 1
    static Stage inCompany(int servers, long others, Misdeed... misdeeds) {
        Setting setting =
                Scenery.of(servers, 1000, 500).with(new Others(others, Set.of(misdeeds), Others.LEAST_LEVELS));
        return new Stage(setting.inCompany(), 1);
    }

    /// A reconfigurable mixed ensemble without checkers. Only the models check their own limits.
    ///
    /// @param spares the number of spare machines; their ids follow those of the servers
    static Stage changingInCompany(int servers, int spares, long others) {
        return new Stage(Scenery.changing(servers, spares).with(new Others(others, Set.of(), Others.LEAST_LEVELS)));
    }

    /// An ensemble with a low limit on the txns per epoch.
    static Stage of(int servers, EpochLimits epoch) {
        return new Stage(Scenery.of(servers, 1000, 500).with(0, epoch), 1);
    }

    /// All servers are stopped at first.
    static Stage of(int servers) {
        return of(servers, 1);
    }

    static Stage of(int servers, long seed) {
        return of(servers, 1000, 500, seed);
    }

    /// Every read is confirmed by a quorum.
    static Stage linearizable(int servers) {
        return new Stage(Scenery.linearizable(servers), 1);
    }

    /// An ensemble with read-only mode enabled.
    static Stage readable(int servers) {
        return new Stage(Scenery.readable(servers), 1);
    }

    /// A reconfigurable ensemble.
    ///
    /// @param spares the number of spare machines; their ids follow those of the servers
    static Stage changing(int servers, int spares) {
        return new Stage(Scenery.changing(servers, spares), 1);
    }

    static Stage changingWithMasters(int voters, int observers) {
        return new Stage(Scenery.changingWithMasters(voters, observers), 1);
    }

    /// An ensemble with limited bandwidth between its servers.
    static Stage narrow(int servers, long bytesPerSecond) {
        return new Stage(Scenery.narrow(servers, bytesPerSecond), 1);
    }

    static Stage changingForgetfully(int servers) {
        return new Stage(Scenery.changingForgetfully(servers), 1);
    }

    static Stage changingWithLocalSessions(int servers) {
        return new Stage(Scenery.changingWithLocalSessions(servers), 1);
    }

    /// Servers take a snapshot every `snapCount` txns, and cache at most `recentTxns` txns after a restart.
    static Stage of(int servers, int snapCount, int recentTxns) {
        return of(servers, snapCount, recentTxns, 1);
    }

    static Stage of(int servers, int snapCount, int recentTxns, long seed) {
        return new Stage(Scenery.of(servers, snapCount, recentTxns), seed);
    }

    World world() {
        return world;
    }

    Fate fate() {
        return fate;
    }

    Surroundings surroundings() {
        return surroundings;
    }

    // ---- time

    /// Runs the simulation until the condition holds.
    void until(String what, BooleanSupplier condition) {
        long end = world().timeline().nowNanos() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        play(() -> {
            while (!condition.getAsBoolean()) {
                if (world().timeline().nowNanos() > end) {
                    throw new AssertionError("timed out waiting until " + what);
                }
                world().step();
            }
        });
    }

    void pass(long seconds) {
        passMillis(TimeUnit.SECONDS.toMillis(seconds));
    }

    void passMillis(long millis) {
        play(() -> world().runUntil(world().timeline().nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis)));
    }

    private void play(Runnable what) {
        try {
            what.run();
        } catch (RuntimeException | Error failure) {
            failure.addSuppressed(new Throwable("last events:\n" + trace));
            throw failure;
        }
    }

    // ---- servers

    /// Starts servers, and waits until they serve.
    Stage start(int... servers) {
        launch(servers);
        awaitServing(servers);
        return this;
    }

    /// Starts servers without waiting.
    void launch(int... servers) {
        Arrays.stream(servers).forEach(fate::start);
    }

    Stage startAll() {
        return start(everybody());
    }

    int[] everybody() {
        return world().machines().stream()
                .mapToInt(machine -> (int) machine.id().value())
                .toArray();
    }

    /// Cuts the power of these servers.
    void crash(int... servers) {
        Arrays.stream(servers).forEach(fate::powerOff);
    }

    void crashAll() {
        fate.powerOffAll();
    }

    /// Starts servers on spare machines, and waits until they follow as non-voters.
    void install(int... servers) {
        Arrays.stream(servers).forEach(fate::install);
        awaitServing(servers);
    }

    /// The ids of the members of the newest configuration.
    int[] members() {
        return world.roster().newest().members().keySet().stream()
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
        return awaitLeader(everybody());
    }

    /// All servers except the leader.
    int[] followers() {
        return others(leader());
    }

    /// All servers except the given ones.
    int[] others(int... but) {
        return Arrays.stream(everybody())
                .filter(server -> Arrays.stream(but).noneMatch(one -> one == server))
                .toArray();
    }

    /// Partitions these servers from the others.
    void isolate(Integer... servers) {
        fate.partition(List.of(servers));
    }

    void heal() {
        fate.heal();
    }

    /// Fails all disk operations of one kind, until the disk is repaired.
    void failDisk(int server, DiskOperation kind) {
        fate.failDisk(server, NEVER);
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
    String synchronisationOf(int server) {
        return rules.synchronisationOf(new ServerId(server));
    }

    /// Writes the same initial state to all disks. Call this before any server starts.
    void beginWith(Tree past, LoggedTxn... log) {
        for (int server : everybody()) {
            beginWith(server, past, log);
        }
    }

    /// Writes an initial state to one server's disk.
    void beginWith(int server, Tree past, LoggedTxn... log) {
        Foreign foreign = machine(server).foreign();
        if (foreign != null) {
            foreign.begin(past);
            return;
        }
        FaultyDisk disk = machine(server).disk();
        disk.wipe();
        new Platter(disk, world.setting().storage()).fill(past, log);
    }

    // ---- rules for specific effects and events

    /// From now on, drops the matching effects and events of a server.
    void lose(int server, Predicate<Object> moment) {
        rules.add(server, moment, Gate.Verdict.LOSE);
    }

    /// Kills the server right before the first matching effect or event.
    void killBefore(int server, Predicate<Object> moment) {
        rules.addOnce(server, moment, Gate.Verdict.KILL_BEFORE);
    }

    void killAfter(int server, Predicate<Object> moment) {
        rules.addOnce(server, moment, Gate.Verdict.KILL_AFTER);
    }

    /// Tests every effect and event of a server against `moment`, and applies `verdict` to those that match.
    void rule(int server, Predicate<Object> moment, Gate.Verdict verdict) {
        rules.add(server, moment, verdict);
    }

    /// Removes all rules.
    void forgetRules() {
        rules.forget();
    }

    // ---- clients

    /// A client with a new session on a server.
    Guest guest(int server) {
        return guest(server, SESSION_TIMEOUT_MILLIS);
    }

    Guest guest(int server, int timeoutMillis) {
        Guest guest = new Guest(this, guests.size() + 1, timeoutMillis);
        guests.add(guest);
        return guest.comeTo(server);
    }

    /// A client that allows read-only mode, with a new session on a server.
    Guest reader(int server) {
        Guest reader = new Guest(this, guests.size() + 1, SESSION_TIMEOUT_MILLIS).contentToRead();
        guests.add(reader);
        return reader.comeTo(server);
    }

    // ---- common setups

    /// The leader logs a create from `guest` without sending the proposal, and is killed.
    void logsAloneAndCrashes(int leader, Guest guest, String path) {
        lose(leader, Moment.says(PeerMessage.Proposal.class));
        killBefore(leader, Moment.learns(Event.LogFlushed.class));
        guest.creating(path);
        awaitDown(leader);
        forgetRules();
        assertThat(diskHas(leader, path)).as("the orphan is on disk").isTrue();
    }

    /// Stops a server, creates `/missed1` to `/missed9`, and restarts the others, which clears their cached
    /// txns.
    ///
    /// @return the leader of the others
    int fallBehind(int server) {
        crash(server);
        Guest guest = guest(awaitLeader(others(server)));
        for (int i = 1; i <= 9; i++) {
            guest.create("/missed" + i);
        }
        crash(others(server));
        start(others(server));
        return awaitLeader(others(server));
    }

    // ---- final checks

    /// Ends all faults, and asserts that all members converge to the same state in memory and on disk.
    void allEndsWell() {
        forgetRules();
        if (judged == null) {
            fate.calm();
            until(
                    "all servers hold the same",
                    () -> Arrays.stream(everybody())
                            .allMatch(server ->
                                    isServing(server) && tree(server).zxid().equals(tree(1).zxid())));
        } else {
            play(() -> judged.calm(new Clients(0, surroundings, world.chance())));
        }
        Tree first = tree(members()[0]);
        boolean onlyOurs = world.setting().others().areFaulty();
        for (int server : members()) {
            if (onlyOurs && machine(server).isForeign()) {
                continue;
            }
            assertThat(tree(server).zxid()).isEqualTo(first.zxid());
            assertThat(tree(server).digest()).isEqualTo(first.digest());
            assertThat(disk(server).tree().zxid()).isEqualTo(first.zxid());
        }
    }

    /// Asserts that every member has these znodes.
    void allHave(String... paths) {
        for (int server : members()) {
            if (machine(server).isForeign() && world.setting().others().areFaulty()) {
                continue;
            }
            for (String path : paths) {
                assertThat(tree(server).find(path))
                        .as("%s on server %d", path, server)
                        .isNotNull();
            }
        }
    }

    void noneHas(String path) {
        for (int server : members()) {
            assertThat(tree(server).find(path))
                    .as("%s on server %d", path, server)
                    .isNull();
        }
    }
}
