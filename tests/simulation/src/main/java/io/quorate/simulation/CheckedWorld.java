package io.quorate.simulation;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Impasse;
import io.quorate.replica.NewSessions;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import io.quorate.simulation.checker.AnswerChecker;
import io.quorate.simulation.checker.ElectionChecker;
import io.quorate.simulation.checker.FaultyPeersChecker;
import io.quorate.simulation.checker.HandOverChecker;
import io.quorate.simulation.checker.HeldClientsChecker;
import io.quorate.simulation.checker.LineageTracker;
import io.quorate.simulation.checker.LostPromiseChecker;
import io.quorate.simulation.checker.MemoryChecker;
import io.quorate.simulation.checker.PerServer;
import io.quorate.simulation.checker.RecoveredHistoryChecker;
import io.quorate.simulation.checker.RejoinChecker;
import io.quorate.simulation.checker.RollCallChecker;
import io.quorate.simulation.checker.SessionEndCounter;
import io.quorate.simulation.checker.SilenceChecker;
import io.quorate.simulation.checker.StateChecker;
import io.quorate.simulation.checker.ZabChecker;
import io.quorate.simulation.client.ClientEnvironment;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.history.HistoryChecker;
import io.quorate.simulation.history.Recorder;
import io.quorate.simulation.history.SessionFilter;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.CompositeListener;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.FaultInjector;
import io.quorate.simulation.world.Fingerprint;
import io.quorate.simulation.world.Machine;
import io.quorate.simulation.world.MajorityRecovery;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.Trace;
import io.quorate.simulation.world.World;
import io.quorate.simulation.zookeeper.ModelDisk;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A simulated world with all checkers attached. A checker throws at the first step that violates an invariant.
public final class CheckedWorld {
    private static final int TRACED_STEPS = 150;

    /// The time allowed for recovery. A lost election notification is resent within a minute. After that,
    /// establishing an epoch may take several attempts.
    private static final long RECOVERY_TIMEOUT_MILLIS = 150_000;

    private static final int RECOVERY_INIT_LIMITS = 10;

    /// With twice `initLimit`, the time in which servers start and find that too many of them are damaged.
    private static final long GIVE_UP_MILLIS = 10_000;

    /// A lagging server needs one snapshot transfer, or two if the leader changes meanwhile. Data that was
    /// already in flight takes as long again.
    private static final int RECOVERY_TRANSFERS = 4;

    /// The size of large znodes in runs with limited bandwidth.
    private static final int LARGE_BYTES = 40_000;

    private final EnsembleSettings setting;
    private final Fingerprint fingerprint = new Fingerprint();
    private final LineageTracker lineages = new LineageTracker();
    private final Trace trace;
    private final CompositeListener listeners = new CompositeListener();
    private final World world;
    private final FaultInjector faults;
    private final ZabChecker zabChecker;
    private final Reference reference;
    private HistoryChecker historyChecker;
    private Recorder recorder;

    /// The state that a zxid of the current history stands for; null if there is no such txn.
    private Function<Zxid, @Nullable State> proposedStates;

    private Consumer<LoggedTxn> commitListener = _ -> {};
    private @Nullable Rejoins rejoins;
    private boolean hasLostWrites;
    private long transfersMillis;
    private long repliesBeforeRecovery;

    public CheckedWorld(EnsembleSettings setting, RandomStreams randomStreams) {
        this.setting = setting;

        world = new World(setting, randomStreams, listeners, ModelDisk::at);
        faults = new FaultInjector(world);
        trace = new Trace(world.scheduler()::nowNanos, TRACED_STEPS);
        // The trace and the fingerprint come first, so that they record a step before a checker throws.
        listeners.add(trace, fingerprint, lineages);
        RollCallChecker rollCalls = new RollCallChecker(world, faults.data(), this::endChecks);
        listeners.add(rollCalls);
        zabChecker = new ZabChecker(world.config(), setting.tickMillis(), setting.syncLimitTicks(), world.counters());
        if (setting.others().areFaulty()) {
            listeners.add(new FaultyPeersChecker(world.counters()));
        } else {
            listeners.add(
                    new HandOverChecker(zabChecker, world.counters()),
                    new ElectionChecker(zabChecker),
                    new RejoinChecker(zabChecker, setting, world.counters()),
                    PerServer.untilItStops(id -> new LostPromiseChecker(id, zabChecker, world.counters())),
                    PerServer.untilItStops(id -> new SilenceChecker(id, zabChecker, setting, world.counters())),
                    zabChecker);
        }
        listeners.add(PerServer.untilItStops(_ -> new SessionEndCounter(world.counters())));
        reference = reference(world.config(), setting);
        if (reference.hasLocalSessions()) {
            zabChecker.expectLocalSessions();
        }
        StateChecker states = new StateChecker(
                reference,
                randomStreams.stream("states"),
                server -> world.machine(server.id()).reloadUnlessDamaged(),
                setting.tickMillis());
        HeldClientsChecker heldClients = new HeldClientsChecker(setting, world.counters());
        if (!setting.others().areFaulty()) {
            listeners.add(states, heldClients, new AnswerChecker(setting.tickMillis(), world.counters()));
        }
        historyChecker = HistoryChecker.live(reference, setting.linearizableReads(), states::at);
        // With a faulty leader, replies to clients may be wrong, so they are not checked.
        recorder = setting.others().areFaulty() ? _ -> {} : historyChecker;
        proposedStates = states::at;
        if (!setting.others().isEmpty() && setting.failover().holdsClients()) {
            historyChecker.expectLateCopies();
        }
        zabChecker.onCompleted(reference::configured);
        Consumer<LoggedTxn> memory = checkMemory(reference, Tree.initial());
        zabChecker.onCommit(txn -> {
            rollCalls.commit(txn);
            states.commit(txn);
            memory.accept(txn);
            historyChecker.committed(txn.header(), txn.txn());
            heldClients.commit(txn);
            commitListener.accept(txn);
        });
    }

    /// @return receives each committed txn
    private Consumer<LoggedTxn> checkMemory(Reference states, Tree start) {
        if (setting.guards().memoryLimitBytes() == 0 || setting.others().areFaulty()) {
            return _ -> {};
        }
        MemoryChecker memory = new MemoryChecker(start, world.counters());
        states.expectRefusals(memory);
        listeners.addFirst(memory);
        return memory::commit;
    }

    /// A standalone server has an empty `/zookeeper/config`.
    private static Reference reference(EnsembleConfig config, EnsembleSettings setting) {
        boolean local = setting.service().newSessions() != NewSessions.GLOBAL;
        return setting.standalone()
                ? new Reference()
                : new Reference(
                        config.text().getBytes(StandardCharsets.UTF_8),
                        config.version(),
                        local,
                        setting.others().maxDepth());
    }

    /// `listener` gets each committed txn, until a recovery.
    void onCommit(Consumer<LoggedTxn> listener) {
        commitListener = listener;
    }

    public World world() {
        return world;
    }

    public FaultInjector faults() {
        return faults;
    }

    public ZabChecker zabChecker() {
        return zabChecker;
    }

    /// The most recent events, for failure reports.
    public Trace trace() {
        return trace;
    }

    public Fingerprint fingerprint() {
        return fingerprint;
    }

    /// How many replies to clients have been checked.
    public long checkedReplies() {
        return repliesBeforeRecovery + historyChecker.replies();
    }

    /// The environment for clients whose requests and replies are checked.
    public ClientEnvironment environment() {
        return environment(world, entry -> recorder.record(entry));
    }

    /// The environment for clients in any world, with or without checkers.
    public static ClientEnvironment environment(World world, Recorder recorder) {
        EnsembleSettings setting = world.setting();
        List<ServerId> servers = world.machines().stream().map(Machine::id).toList();
        return new ClientEnvironment(
                world,
                world.scheduler(),
                servers,
                setting.tickMillis(),
                setting.extensions(),
                recorder,
                world.counters(),
                setting.bytesPerSecond() == 0 ? 0 : LARGE_BYTES,
                setting.others().isEmpty() ? 0 : setting.others().maxDepth());
    }

    /// Runs `quorate recover` on the best survivor, which stays stopped. From then on, the new history is checked.
    ///
    /// @param replaced those of the `lost` servers that get an empty disk
    /// @param alone whether the survivor becomes a quorum alone, if the membership can change
    /// @return null if there is no survivor
    public @Nullable ServerId recoverMajority(List<Integer> lost, List<Integer> replaced, boolean alone) {
        MajorityRecovery recovery = new MajorityRecovery(world);
        MajorityRecovery.Outcome outcome =
                recovery.run(lost.stream().map(this::machine).toList(), alone);
        if (outcome == null) {
            return null;
        }
        Reference next = reference.startingWith(outcome.after());
        RecoveredHistoryChecker checker =
                new RecoveredHistoryChecker(next, outcome.lineage(), lineages, world.counters());
        rejoins = new Rejoins(world, faults, lineages, outcome);
        State before = proposedStates.apply(outcome.before().zxid());
        if (before != null) {
            checker.checkStart(before);
        }
        repliesBeforeRecovery += historyChecker.replies();
        HistoryChecker history = HistoryChecker.live(next, setting.linearizableReads(), checker::at);
        historyChecker = history;
        hasLostWrites = false;
        recorder = new SessionFilter(history, checker::isNew);
        proposedStates = checker::at;
        listeners.clear();
        listeners.add(trace, fingerprint, lineages, checker);
        checker.onCommit(checkMemory(next, outcome.after()).andThen(txn -> history.committed(txn.header(), txn.txn())));
        replaced.forEach(server -> recovery.replace(machine(server)));
        return outcome.survivor().id();
    }

    /// The checkers know only a history that loses nothing. The ensemble must still converge.
    private void endChecks() {
        hasLostWrites = true;
        recorder = _ -> {};
        proposedStates = _ -> null;
        listeners.clear();
        listeners.add(trace, fingerprint, lineages);
    }

    private Machine machine(int server) {
        return world.machine(new ServerId(server));
    }

    /// Ends a run: stops all faults and waits until the ensemble has recovered by itself. Only if the servers with
    /// data are no quorum, an operator recovers it, provided that any history is left. After a
    /// recovery, the operator also ends the waits that it may cause.
    ///
    /// @param clients send final requests after the recovery
    /// @throws InvariantViolation if the ensemble does not recover, or a final check fails
    public void endFaultsAndRecover(Clients clients) {

        faults.endAllFaults();
        clients.reconnectQuickly();
        transfersMillis = transfersMillis();
        long giveUpMillis = GIVE_UP_MILLIS + 2L * setting.initLimitTicks() * setting.tickMillis();
        if (!convergesWithin(giveUpMillis, clients, () -> {}) && faults.data().isMajorityLost()) {
            world.counters().count("majority lost");
            faults.data().checkDamagedServersGaveUp();
            if (recoverMajority(List.of(), List.of(), false) == null) {
                return;
            }
        }
        recover(clients);
        clients.syncAll();
        recover(clients);
        if (!setting.others().areFaulty() && !hasLostWrites) {
            historyChecker.ended();
        }
        listeners.ended(world.machines());
    }

    /// The time that the network needs to transfer a few snapshots.
    private long transfersMillis() {
        if (setting.bytesPerSecond() == 0) {
            return 0;
        }
        long largest = world.machines().stream()
                .filter(Machine::isUp)
                .mapToLong(machine -> bytes(machine.tree()))
                .max()
                .orElse(0);
        return RECOVERY_TRANSFERS * TimeUnit.SECONDS.toMillis(largest) / setting.bytesPerSecond();
    }

    private static long bytes(Tree tree) {
        long bytes = 0;
        for (Iterator<byte[]> chunks = SnapshotEncoder.forStream(tree); chunks.hasNext(); ) {
            bytes += chunks.next().length;
        }
        return bytes;
    }

    private void recover(Clients clients) {
        long timeoutMillis = RECOVERY_TIMEOUT_MILLIS
                + transfersMillis
                + (long) RECOVERY_INIT_LIMITS * setting.initLimitTicks() * setting.tickMillis();
        if (!convergesWithin(timeoutMillis, clients, () -> endWaits(clients))) {
            throw Guarantee.I_LIVENESS.violation(
                    "%d ms after the last fault, the servers are not in sync or clients still wait: %s, %s",
                    timeoutMillis, world.machines().stream().map(this::describe).toList(), clients);
        }
    }

    private void endWaits(Clients clients) {
        if (rejoins == null) {
            return;
        }
        if (world.recoveredEpoch() > 0 && rejoins.isRecoveryOutvoted()) {
            endChecks();
            new MajorityRecovery(world).abandon();
        }
        rejoins.run();
        if (world.recoveredEpoch() == 0 && hasConverged()) {
            ServerId member = world.operatorView().newest().voterIds().getFirst();
            clients.restartThoseAfter(world.machine(member).status().zxid());
        }
    }

    private boolean convergesWithin(long millis, Clients clients, Runnable operator) {
        long until = world.scheduler().nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!hasConverged() || !clients.areIdle()) {
            if (world.scheduler().nowNanos() > until) {
                return false;
            }
            world.runUntil(world.scheduler().nowNanos() + TimeUnit.MILLISECONDS.toNanos(setting.tickMillis()));
            faults.replaceDisks();
            operator.run();
        }
        return true;
    }

    /// Whether all members serve under one leader and have the same last zxid.
    private boolean hasConverged() {
        EnsembleConfig config = world.operatorView().newest();
        Set<Zxid> lastZxids = new HashSet<>();
        Set<ServerId> leaders = new HashSet<>();
        int syncedLearners = 0;
        for (Machine machine : world.machines()) {
            if (machine.isUp()) {
                syncedLearners += syncedLearners(machine.status().learners());
            }
            if (config.member(machine.id()) == null) {
                continue;
            }
            if (!machine.isUp() || !machine.status().serving() || machine.isAtWrongAddress()) {
                return false;
            }
            if (machine.configurations().isChanging()
                    || machine.configurations().current().version() != config.version()) {
                return false;
            }
            Status status = machine.status();
            lastZxids.add(status.zxid());
            if (status.state() != ServerState.OBSERVING || status.leader() != null) {
                leaders.add(status.leader() == null ? machine.id() : status.leader());
            }
            if (status.state() == ServerState.LEADING && status.outstandingProposals() > 0) {
                return false;
            }
        }
        // Observers may be synced with a follower, even with a follower that is no longer a member.
        return lastZxids.size() == 1
                && lastZxids.iterator().next().epoch() >= world.recoveredEpoch()
                && leaders.size() == 1
                && syncedLearners >= config.members().size() - 1;
    }

    private static int syncedLearners(Status.Learners learners) {
        return learners.followers() + learners.nonVoting() + learners.observers();
    }

    private String describe(Machine machine) {
        if (!machine.isUp()) {
            return machine.id() + " down"
                    + (machine.refusal() == null ? "" : ": " + machine.refusal().getMessage());
        }
        Status status = machine.status();
        Impasse impasse = lineages.impasseOf(machine.id());
        return "%s %s %s at %s".formatted(machine.id(), status.state(), status.phase(), status.zxid())
                + (status.rejoining().reason() == Rejoin.NONE ? "" : ", " + status.rejoining())
                + (impasse == null ? "" : ", " + impasse.cause() + " " + impasse.servers());
    }
}
