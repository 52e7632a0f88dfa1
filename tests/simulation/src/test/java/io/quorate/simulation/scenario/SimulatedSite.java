package io.quorate.simulation.scenario;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import io.quorate.runtime.survivor.RecoveredMembers;
import io.quorate.runtime.survivor.RestoredDirectory;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.operator.Site;
import io.quorate.simulation.operator.Software;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ForeignServer;
import io.quorate.simulation.world.Installation;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.zookeeper.ModelDisk;
import io.quorate.storage.directory.RejoinFiles;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Simulated machines with the shipped settings. `restore` and `recover` write their files with the commands' code.
final class SimulatedSite implements Site {
    private static final int POLL_MILLIS = 20;
    private static final int MAX_LOG_LINES = 50_000;
    private static final int MAX_NOTIFICATIONS = 50_000;
    private static final int REPLY_MILLIS = 3000;

    /// A start and a synchronization take fewer disk operations.
    private static final int MAX_OPERATIONS = 150;

    private final Scenario scenario;
    private final SplittableRandom random;
    private final boolean reconfigurable;
    private final Set<Integer> zooKeepers = new TreeSet<>();
    private final Map<Integer, Impasse> impasses = new TreeMap<>();
    private final List<Supplier<String>> log = new ArrayList<>();
    private final Set<Integer> rejoined = new TreeSet<>();
    private final Set<Integer> toldToRejoin = new TreeSet<>();
    private boolean isCutOff;
    private int clients;
    private int notifications;
    private long recoveredEpoch;

    SimulatedSite(long seed, boolean reconfigurable) {
        this.reconfigurable = reconfigurable;
        random = new SplittableRandom(seed);
        scenario = Scenario.withHistories(Sequence.MACHINES, seed, settings -> {
            settings.failover = FailoverSettings.DEFAULT;
            settings.guards = new GuardSettings(true, 0);
            settings.snapCount = 12;
            settings.extensions = false;
        });
        scenario.world().endRareDelays();
        for (int server : scenario.allServers()) {
            scenario.faults().data().replaceFiles(server, Map.of());
            scenario.watch(server, moment -> {
                observe(server, moment);
                return false;
            });
        }
    }

    private void observe(int server, Object moment) {
        if (moment instanceof Effect.ImpasseChanged(var impasse)) {
            impasses.compute(server, (_, _) -> impasse);
        }
        if (moment instanceof Effect.RejoinAnswered(var refusal) && refusal == null) {
            rejoined.add(server);
        }
        if (moment instanceof Effect.SaveRejoin(Rejoin reason) && reason == Rejoin.SUPERSEDED) {
            checkMayGiveUp(server);
        }
        if (moment instanceof Effect.SendNotification && ++notifications > MAX_NOTIFICATIONS) {
            throw Guarantee.I_LIVENESS.violation("the servers answer each other's votes without end");
        }
        if (moment instanceof Effect.Report && !(moment instanceof Effect.Progressed)) {
            note(server, moment);
        }
    }

    private void checkMayGiveUp(int server) {
        Set<Integer> writes = writesIn(scenario.tree(server));
        if (scenario.status(server).config().isObserver(new ServerId(server))) {
            // An observer follows the voter that is left after an edit, if that has all its writes.
            IntStream.of(scenario.allServers())
                    .filter(other -> other != server && serves(other))
                    .forEach(other -> writes.removeAll(writesIn(scenario.tree(other))));
        }
        if (!writes.isEmpty() && recoveredEpoch == 0 && !toldToRejoin.contains(server)) {
            throw Guarantee.I_KEPT.violation("server %s gives up the writes %s without a command", server, writes);
        }
    }

    private static Set<Integer> writesIn(Tree tree) {
        return Site.writesIn(
                Objects.requireNonNull(tree.find("/")).childNameList().toString());
    }

    private void note(int server, Object what) {
        long nanos = scenario.world().scheduler().nowNanos();
        log.add(() -> "%8.3f  %d  %s".formatted(nanos / 1e9, server, what));
    }

    /// What the operator has done, and what the servers have logged.
    String log() {
        return log.stream().map(Supplier::get).collect(Collectors.joining("\n"));
    }

    Scenario scenario() {
        return scenario;
    }

    SimulatedFiles files(int server) {
        return new SimulatedFiles(scenario.machine(server), scenario.world());
    }

    // ---- servers

    /// The model of ZooKeeper is a voter among others, with a static configuration.
    @Override
    public boolean canRun(Software software, int server, Members members) {
        return software == Software.QUORATE
                || (software == Software.ZOOKEEPER
                        && !reconfigurable
                        && members.observers().isEmpty()
                        && members.voters().size() > 1);
    }

    @Override
    public boolean takesClients(Software software) {
        return software == Software.QUORATE;
    }

    @Override
    public void install(int server, Software software) {
        zooKeepers.remove(server);
        if (software == Software.ZOOKEEPER) {
            zooKeepers.add(server);
        }
    }

    @Override
    public void configure(int server, Members members) {
        note(server, "CONFIGURE " + members);
        boolean standalone = members.equals(Members.STANDALONE);
        // No other server may reach a standalone server, so it gets other ports.
        configure(server, standalone ? configOf(members.withVoter(server), 1) : configOf(members, 0), standalone);
    }

    private void configure(int server, EnsembleConfig config, boolean standalone) {
        Machine machine = scenario.machine(server);
        machine.install(new Installation(config, standalone, reconfigurable && !standalone, null));
        machine.disk().restartProcess();
        if (reconfigurable) {
            machine.configFiles().write(config);
        }
    }

    private static EnsembleConfig configOf(Members members, int portChanges) {
        SortedMap<ServerId, Member> lines = new TreeMap<>();
        for (int server : members.all()) {
            Member.Role role = members.voters().contains(server) ? Member.Role.PARTICIPANT : Member.Role.OBSERVER;
            lines.put(new ServerId(server), Membership.member(server, role, 0, portChanges));
        }
        return new EnsembleConfig(lines, 0);
    }

    @Override
    public void start(int server) {
        Machine machine = scenario.machine(server);
        if (!machine.isDown()) {
            return;
        }
        note(server, zooKeepers.contains(server) ? "START ZooKeeper" : "START");
        if (zooKeepers.contains(server)) {
            run(
                    machine,
                    ModelDisk.of(
                            machine.id(),
                            scenario.world().setting(),
                            files(server).loadAsZooKeeper()));
        } else if (machine.installation().standalone() && files(server).has(RejoinFiles.MARKER)) {
            // A real server refuses this start.
            return;
        }
        scenario.launch(server);
    }

    private static void run(Machine machine, @Nullable ForeignServer model) {
        Installation before = machine.installation();
        machine.install(new Installation(before.members(), before.standalone(), before.reconfigurable(), model));
    }

    @Override
    public void stop(int server, boolean kills) {
        Machine machine = scenario.machine(server);
        boolean isAlone = !machine.isUp() || machine.configurations().isQuorum(List.of(machine.id()));
        ScriptedClient client = kills && !isAlone ? connect(server) : null;
        if (client != null) {
            client.createAsync("/in-flight-" + clients);
            scenario.passMillis(random.nextInt(5));
        } else if (!isAlone && scenario.isLeading(server)) {
            scenario.faults().handOver(server, 0);
            scenario.passMillis(100);
        }
        note(server, "STOP");
        scenario.faults().abortStart(server);
        scenario.faults().kill(server);
        impasses.remove(server);
        if (machine.isForeign()) {
            files(server).replaceWith(files(server).contents());
            run(machine, null);
        }
    }

    @Override
    public void startAndInterrupt(int server) {
        startAndCutPowerIn(server, 1 + random.nextInt(MAX_OPERATIONS));
    }

    /// Returns whether the server has reached that disk operation.
    boolean startAndCutPowerIn(int server, int operation) {
        Machine machine = scenario.machine(server);
        start(server);
        if (!machine.isForeign() && !machine.isDown()) {
            scenario.faults().powerOffInOperation(server, operation);
        }
        boolean isReached = holdsWithin(5000, machine::isDown);
        scenario.faults().kill(server);
        machine.disk().losePowerDuringOperation(Integer.MAX_VALUE);
        stop(server, true);
        return isReached;
    }

    @Override
    public void setCutOff(int server, boolean cuts) {
        isCutOff = cuts;
        if (cuts) {
            scenario.isolate(server);
        } else {
            scenario.heal();
        }
    }

    @Override
    public boolean reconfigure(int server, Members members) {
        ScriptedClient client = connect(server);
        String lines = configOf(members, 0).lines().strip().replace('\n', ',');
        if (client != null) {
            client.logInAsSuperUser();
        }
        boolean isDone = client != null && call(client, new Request.Reconfig(null, null, lines, -1)) != null;
        close(client);
        scenario.passMillis(1000);
        return isDone;
    }

    @Override
    public boolean serves(int server) {
        return scenario.isServing(server);
    }

    @Override
    public @Nullable Advice adviceOf(int server) {
        Impasse impasse = impasses.get(server);
        if (impasse == null) {
            return null;
        }
        return switch (impasse.cause()) {
            case DAMAGED_FILES, NO_HISTORY ->
                new Advice.Recover(List.of((int) impasse.survivor().value()));
            case DIFFERENT_HISTORIES ->
                new Advice.KeepOneSide(impasse.sides().stream()
                        .map(side -> idsOf(side.servers()))
                        .toList());
            case OTHER_HISTORY -> new Advice.Rejoin(idsOf(impasse.servers()));
            // The operator starts all voters, and ends each recovery, before asking.
            case ABSENT_VOTERS, SERVES_ALONE, WRONG_TREE -> null;
        };
    }

    private static List<Integer> idsOf(List<ServerId> servers) {
        return servers.stream().map(id -> (int) id.value()).toList();
    }

    @Override
    public boolean rejoin(int server) {
        note(server, "REJOIN");
        rejoined.remove(server);
        toldToRejoin.add(server);
        scenario.faults().requestRejoin(server);
        return holdsWithin(REPLY_MILLIS, () -> rejoined.contains(server));
    }

    Lineage lineageOf(int server) {
        return scenario.disk(server).roster().lineage();
    }

    @Override
    public boolean holdsWithin(int millis, BooleanSupplier condition) {
        long end = scenario.world().scheduler().nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!condition.getAsBoolean()) {
            if (scenario.world().scheduler().nowNanos() >= end) {
                return false;
            }
            scenario.passMillis(POLL_MILLIS);
            if (log.size() > MAX_LOG_LINES) {
                throw Guarantee.I_LIVENESS.violation("the servers repeat their election without end");
            }
        }
        return true;
    }

    // ---- clients

    private @Nullable ScriptedClient connect(int server) {
        if (!serves(server) || zooKeepers.contains(server)) {
            return null;
        }
        ScriptedClient client = new ScriptedClient(scenario, ++clients, 10_000);
        client.startConnecting(server);
        if (holdsWithin(REPLY_MILLIS, client::isConnected)) {
            return client;
        }
        client.disconnect();
        return null;
    }

    private ServerMessage.@Nullable Reply call(ScriptedClient client, Request request) {
        if (!client.isConnected()) {
            return null;
        }
        ScriptedClient.Pending pending = client.send(request);
        holdsWithin(REPLY_MILLIS, () -> pending.isAnswered() || pending.isLost());
        return pending.isAnswered() && pending.await().error() == ErrorCode.OK ? pending.await() : null;
    }

    private void close(@Nullable ScriptedClient client) {
        if (client != null) {
            call(client, new Request.Bare(OpCode.CLOSE_SESSION));
            client.disconnect();
        }
    }

    @Override
    public @Nullable Set<Integer> write(int server, int write) {
        ScriptedClient client = connect(server);
        boolean isDone = client != null && call(client, ScriptedClient.createRequest(Site.pathOf(write), 0)) != null;
        Set<Integer> tree = isDone ? read(server) : null;
        note(server, "WRITE " + write + " in " + tree);
        close(client);
        return tree;
    }

    @Override
    public @Nullable Set<Integer> read(int server) {
        return serves(server) ? writesIn(scenario.tree(server)) : null;
    }

    // ---- files

    @Override
    public Set<Integer> writesInFiles(int server, Predicate<String> names) {
        return files(server).writes(names);
    }

    @Override
    public void empty(int server) {
        note(server, "EMPTY");
        files(server).delete(_ -> true);
    }

    @Override
    public void initialize(int server) {
        scenario.machine(server).disk().put(DirectoryState.DATA.resolve("initialize"), new byte[0]);
    }

    @Override
    public void removeQuoratesFiles(int server) {
        files(server).delete(name -> !SimulatedFiles.isZooKeepers(name));
    }

    @Override
    public IntConsumer copy(int server) {
        Map<Path, byte[]> contents = files(server).contents();
        return target -> {
            note(target, "COPY of " + server);
            files(target).replaceWith(contents);
        };
    }

    @Override
    public IntConsumer backUp(int server) {
        Tree tree = scenario.tree(server);
        Zxid start = Zxid.of(
                RestoredDirectory.epochAbove(scenario.status(server).epoch()),
                tree.zxid().counter());
        return target -> {
            note(target, "RESTORE");
            RestoredDirectory.write(scenario.machine(target).disk(), DirectoryState.DATA, tree.withZxid(start));
        };
    }

    /// Unlike the command, it does not object to a survivor that is not the best.
    @Override
    public boolean recover(int server, boolean keepsMembers, boolean allowsEmpty) {
        scenario.passMillis(2000);
        Machine machine = scenario.machine(server);
        EnsembleConfig before = machine.storedConfigurations().current();
        List<Status> others = before.members().keySet().stream()
                .map(scenario.world()::machine)
                .filter(other -> other.isUp() && !isCutOff)
                .map(Machine::status)
                .toList();
        try (Survivor survivor = files(server).openToRecover()) {
            if (others.stream().anyMatch(other -> other.state() != ServerState.LOOKING)
                    || (keepsMembers && !before.mayLead(machine.id()))
                    || (!allowsEmpty && survivor.history().tree().zxid().equals(Zxid.ZERO))) {
                return false;
            }
            long seen = others.stream().mapToLong(Status::epoch).max().orElse(0);
            List<Long> seenIds = before.members().keySet().stream()
                    .filter(other -> scenario.world().machine(other).isUp() && !isCutOff)
                    .map(other -> lineageOf((int) other.value()).id())
                    .toList();
            long epoch = survivor.nextEpoch(machine.id(), Math.max(seen, recoveredEpoch));
            recoveredEpoch = epoch;
            note(server, "RECOVER in epoch " + epoch);
            survivor.recover(
                    epoch,
                    new Survivor.Ensemble(machine.id(), before, seen, seenIds),
                    0,
                    () -> saveRecovered(machine, before, keepsMembers, epoch));
        }
        return true;
    }

    private void saveRecovered(Machine machine, EnsembleConfig before, boolean keepsMembers, long epoch) {
        if (reconfigurable) {
            machine.configFiles()
                    .open()
                    .save(Configurations.of(
                            keepsMembers
                                    ? RecoveredMembers.unchanged(before, epoch)
                                    : RecoveredMembers.withOnlyWeight(machine.id(), before, epoch)));
        } else if (!keepsMembers) {
            EnsembleConfig alone = RecoveredMembers.withOnlyVoter(machine.id(), before, epoch);
            machine.install(new Installation(alone.withVersion(0), false, false, null));
        }
    }
}
