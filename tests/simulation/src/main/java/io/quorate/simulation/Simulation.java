package io.quorate.simulation;

import io.quorate.simulation.client.Changes;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.client.Operator;
import io.quorate.simulation.client.Reader;
import io.quorate.simulation.plan.Action;
import io.quorate.simulation.plan.Plan;
import io.quorate.simulation.world.Chance;
import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.Fate;
import io.quorate.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// One run of a plan: a storm, then a quiet period in which the ensemble must recover by itself.
public final class Simulation {
    /// The name of the counter for checked replies.
    static final String JUDGED = "replies checked";

    /// The name of the counter for committed txns.
    static final String COMMITTED = "txns committed";

    /// The number of read-only clients, if read-only mode is enabled.
    private static final int READERS = 2;

    private final Plan plan;
    private final JudgedWorld judged;
    private final World world;
    private final Fate fate;
    private final Clients clients;
    private final List<Reader> readers = new ArrayList<>();
    private final Changes changes;

    private Simulation(Plan plan) {
        this.plan = plan;
        Chance chance = new Chance(plan.seed());
        judged = new JudgedWorld(plan.setting(), chance);
        world = judged.world();
        fate = judged.fate();
        changes = new Changes(
                new Operator(judged.surroundings(), world.roster(), chance.stream("operator")), world::leading);
        clients = new Clients(plan.clients(), judged.surroundings(), chance);
        for (int i = 1; plan.setting().service().readOnlyMode() && i <= READERS; i++) {
            readers.add(new Reader(i, judged.surroundings(), chance.stream("reader " + i)));
        }
    }

    /// Never throws: a failure is returned in the outcome.
    public static Outcome run(Plan plan) {
        return run(plan, false);
    }

    /// @param alwaysTrace whether to include the trace in the outcome even if the run passes
    static Outcome run(Plan plan, boolean alwaysTrace) {
        return new Simulation(plan).run(alwaysTrace);
    }

    private Outcome run(boolean alwaysTrace) {
        Throwable failure = null;
        try {
            storm();
            judged.calm(clients);
        } catch (RuntimeException | Error e) { // any error is a finding
            failure = e;
        }
        world.tally().count(JUDGED, judged.answers());
        world.tally().count(COMMITTED, judged.ghost().committedCount());
        return new Outcome(
                plan,
                failure,
                failure == null && !alwaysTrace ? "" : judged.trace().toString(),
                judged.fingerprint().value(),
                world.timeline().nowNanos(),
                judged.fingerprint().steps(),
                world.tally());
    }

    private void storm() {
        clients.start();
        readers.forEach(Reader::start);
        for (Action action : plan.actions()) {
            if (action.atMillis() < plan.calmAtMillis()) {
                world.timeline().at(TimeUnit.MILLISECONDS.toNanos(action.atMillis()), () -> perform(action));
            }
        }
        world.runUntil(TimeUnit.MILLISECONDS.toNanos(plan.calmAtMillis()));
        readers.forEach(Reader::end);
    }

    private void perform(Action action) {
        int first = action.arguments().isEmpty() ? 0 : action.number(0);
        switch (action.deed()) {
            case START -> fate.start(first);
            case KILL -> fate.kill(first);
            case POWER -> fate.powerOff(first);
            case POWER_INSIDE -> fate.powerOffInOperation(first, action.number(1));
            case KILL_INSIDE -> fate.killInOperation(first, action.number(1));
            case CRASH_AT -> fate.crashAt(first, CrashPoint.of(action.number(1)), action.number(2));
            case CUT_OFF_AT -> fate.cutOffAt(first, CrashPoint.of(action.number(1)));
            case POWER_ALL -> fate.powerOffAll();
            case FREEZE -> fate.freeze(first, action.argument(1));
            case CLOCK_JUMP -> fate.jumpClock(first, action.argument(1));
            case CLOCK_DRIFT -> fate.driftClock(first, action.argument(1));
            case CUT -> fate.cut(first, action.number(1));
            case PARTITION ->
                fate.partition(action.arguments().stream().map(Long::intValue).toList());
            case SLOW_LINK -> fate.slowDown(first, action.number(1), action.number(2));
            case BREAK -> {
                fate.breakLinks(first, action.number(1), action.number(2));
                fate.breakNextSnapshots();
            }
            case HEAL -> fate.heal();
            case CUT_CLIENT -> fate.cutClient(first, action.number(1));
            case BREAK_CLIENTS -> fate.breakClients(first);
            case SLOW_DISK -> fate.slowDisk(first, action.number(1));
            case FAIL_DISK -> fate.failDisk(first, action.number(1));
            case FILL_DISK -> fate.fillDisk(first, action.argument(1));
            case REPAIR_DISK -> fate.repairDisk(first);
            case FLIP -> fate.flip(first);
            case WIPE -> fate.wipe(first);
            case REPLACE_DISK -> fate.replaceDisk(first);
            case INSTALL -> fate.install(first);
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
            case PURGE -> fate.purge(first, action.number(1));
            case SYNC -> clients.sync(first);
            case OPERATE -> clients.operate(first, action.argument(1));
        }
    }
}
