package io.quorate.simulation;

import io.quorate.model.ServerId;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.client.Importer;
import io.quorate.simulation.client.Operator;
import io.quorate.simulation.client.ReadOnlyClient;
import io.quorate.simulation.client.ReconfigRequests;
import io.quorate.simulation.plan.Action;
import io.quorate.simulation.plan.ActionType;
import io.quorate.simulation.plan.Plan;
import io.quorate.simulation.plan.StormGenerator;
import io.quorate.simulation.plan.StormOptions;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.Damage;
import io.quorate.simulation.world.FaultInjector;
import io.quorate.simulation.world.MajorityRecovery;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/// One run of a plan: a storm, then a quiet period in which the ensemble must recover by itself.
public final class Simulation {

    /// The number of read-only clients, if read-only mode is enabled.
    private static final int READ_ONLY_CLIENTS = 2;

    private final Plan plan;
    private final CheckedWorld checked;
    private final World world;
    private final FaultInjector faults;
    private final Clients clients;
    private final List<ReadOnlyClient> readers = new ArrayList<>();
    private final ReconfigRequests changes;
    private final Operator operator;
    private final Importer importer;

    private Simulation(Plan plan) {
        this.plan = plan;
        RandomStreams randomStreams = new RandomStreams(plan.seed());
        checked = new CheckedWorld(plan.setting(), randomStreams);
        world = checked.world();
        faults = checked.faults();
        operator = new Operator(checked.environment(), world.operatorView(), randomStreams.stream("operator"));
        importer = new Importer(checked.environment());
        changes = new ReconfigRequests(operator, world::leaderId);
        clients = new Clients(plan.clients(), checked.environment(), randomStreams);
        for (int i = 1; plan.setting().service().readOnlyMode() && i <= READ_ONLY_CLIENTS; i++) {
            readers.add(new ReadOnlyClient(i, checked.environment(), randomStreams.stream("reader " + i)));
        }
    }

    /// Never throws: a failure is returned in the outcome.
    public static RunResult run(Plan plan) {
        return run(plan, false);
    }

    /// The storm of each seed.
    ///
    /// @param sizes the ensemble sizes, used in turn
    static LongFunction<RunResult> storms(List<Integer> sizes, StormOptions options) {
        return seed -> run(StormGenerator.of(seed, sizes.get(Math.floorMod(seed, sizes.size())), options));
    }

    /// @param alwaysTrace whether to include the trace in the outcome even if the run passes
    static RunResult run(Plan plan, boolean alwaysTrace) {
        return new Simulation(plan).run(alwaysTrace);
    }

    private RunResult run(boolean alwaysTrace) {
        Throwable failure = null;
        try {
            runStorm();
            checked.endFaultsAndRecover(clients);
        } catch (RuntimeException | Error e) { // any error is a finding
            failure = e;
        }
        world.counters().count(Counters.CHECKED_REPLIES, checked.checkedReplies());
        world.counters().count(Counters.COMMITTED_TXNS, checked.zabChecker().committedCount());
        return new RunResult(
                plan,
                failure,
                failure == null && !alwaysTrace ? "" : checked.trace().toString(),
                checked.fingerprint().value(),
                world.scheduler().nowNanos(),
                checked.fingerprint().steps(),
                world.counters());
    }

    private void runStorm() {
        clients.start();
        readers.forEach(ReadOnlyClient::start);
        LockUsers locks = new LockUsers(checked, plan);
        locks.start();
        for (Action action : plan.actions()) {
            if (action.atMillis() < plan.calmAtMillis()) {
                world.scheduler().at(TimeUnit.MILLISECONDS.toNanos(action.atMillis()), () -> perform(action));
            }
        }
        world.runUntil(TimeUnit.MILLISECONDS.toNanos(plan.calmAtMillis()));
        readers.forEach(ReadOnlyClient::end);
        locks.end();
    }

    private void perform(Action action) {
        int first = action.arguments().isEmpty() ? 0 : action.number(0);
        switch (action.actionType()) {
            case START -> faults.start(first);
            case KILL -> faults.kill(first);
            case POWER -> faults.powerOff(first);
            case POWER_INSIDE -> faults.powerOffInOperation(first, action.number(1));
            case KILL_INSIDE -> faults.killInOperation(first, action.number(1));
            case CRASH_AT -> faults.crashAt(first, CrashPoint.of(action.number(1)), action.number(2));
            case CUT_OFF_AT -> faults.cutOffAt(first, CrashPoint.of(action.number(1)));
            case POWER_ALL -> faults.powerOffAll();
            case FREEZE -> faults.freeze(first, action.argument(1));
            case HAND_OVER -> faults.handOver(first, action.number(1));
            case STOP -> faults.stop(first, action.argument(1));
            case CLOCK_JUMP -> faults.jumpClock(first, action.argument(1));
            case CLOCK_DRIFT -> faults.driftClock(first, action.argument(1));
            case CUT -> faults.cut(first, action.number(1));
            case PARTITION ->
                faults.partition(action.arguments().stream().map(Long::intValue).toList());
            case SLOW_LINK -> faults.slowDown(first, action.number(1), action.number(2));
            case BREAK -> {
                faults.breakLinks(first, action.number(1), action.number(2));
                faults.breakNextSnapshots();
            }
            case BREAK_LEADER_LINK -> faults.breakLeaderLink(first);
            case HEAL -> faults.heal();
            case CUT_CLIENT -> faults.cutClient(first, action.number(1));
            case BREAK_CLIENTS -> faults.breakClients(first);
            case SLOW_DISK -> faults.slowDisk(first, action.number(1));
            case SLOW_CPU -> faults.slowCpu(first, action.number(1));
            case FAIL_DISK -> faults.failDisk(first, action.number(1));
            case FILL_DISK -> faults.fillDisk(first, action.argument(1));
            case REPAIR_DISK -> faults.repairDisk(first);
            case FLIP -> faults.data().flipBit(first);
            case WIPE -> faults.data().wipe(first);
            case EMPTY -> faults.data().wipeUnannounced(first);
            case COPY -> faults.data().copy(first);
            case ROLL_BACK -> faults.data().rollBack(first);
            case DAMAGE -> faults.data().damage(first, Damage.of(action.number(1)));
            case DAMAGE_ANY -> faults.data().damageAny(first, Damage.of(action.number(1)));
            case RECOVER -> recover(action);
            case REPLACE_DISK -> faults.data().replaceDisk(first);
            case INSTALL -> faults.install(first);
            case ADD_OBSERVER -> changes.addObserver(first);
            case ADD_VOTER -> changes.addVoter(first);
            case REMOVE -> changes.remove(first);
            case MOVE -> changes.move(first);
            case PORTS ->
                changes.ports(action.arguments().stream().map(Long::intValue).toList());
            case MEMBERS ->
                changes.members(
                        first,
                        action.arguments().stream().skip(1).map(Long::intValue).toList());
            case MEMORY_LIMIT -> faults.setMemoryLimit(first, action.argument(1));
            case LIMIT -> operator.limit(first);
            case IMPORT -> importer.start(new ServerId(first), action.number(1), action.argument(2));
            case GROW -> clients.grow(first, action.argument(1));
            case PURGE -> faults.purge(first, action.number(1));
            case PIPELINE -> clients.pipeline(first, action.argument(1));
            case ABANDON -> clients.abandon(first, action.argument(1));
            case RACE_WRITE -> clients.raceWrite(first);
            case RACE_READ -> clients.raceRead(first);
            case END_SESSION -> clients.endSession(first);
            case SYNC -> clients.sync(first);
            case OPERATE -> clients.operate(first, action.argument(1));
        }
    }

    private void recover(Action action) {
        List<Integer> lost = new ArrayList<>();
        List<Integer> replaced = new ArrayList<>();
        for (int i = 2; i < action.arguments().size(); i++) {
            int server = action.number(i) % ActionType.REPLACED;
            lost.add(server);
            if (server != action.number(i)) {
                replaced.add(server);
            }
        }
        if (new MajorityRecovery(world).isRefused(lost)) {
            return;
        }
        ServerId survivor = checked.recoverMajority(lost, replaced, action.number(1) == 1);
        if (survivor != null) {
            world.scheduler()
                    .after(
                            TimeUnit.MILLISECONDS.toNanos(action.argument(0)),
                            () -> faults.start((int) survivor.value()));
        }
    }
}
