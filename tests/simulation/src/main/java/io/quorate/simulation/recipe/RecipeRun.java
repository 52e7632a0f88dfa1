package io.quorate.simulation.recipe;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.simulation.report.Run;
import io.quorate.simulation.world.Machine;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run: applications use the recipes under faults; then the faults end and everything must come to rest; then
/// the applications leave all recipes, and nothing may remain.
public final class RecipeRun implements Run {
    private static final int TRACED_LINES = 200;

    /// A lost election notification is resent within a minute, and sessions of ended processes have to expire.
    private static final long SETTLE_NANOS = TimeUnit.MINUTES.toNanos(4);

    private final Stage stage;
    private final Faults faults;
    private final Applications applications;
    private @Nullable Throwable failure;

    private RecipeRun(long seed) {
        stage = new Stage(seed);
        faults = new Faults(stage);
        applications = new Applications(stage, new Ambushes(stage, faults));
        stage.truth.onCommit(this::count);
    }

    /// Never throws: see {@link #failure}.
    public static RecipeRun of(long seed) {
        RecipeRun run = new RecipeRun(seed);
        try {
            run.run();
        } catch (RuntimeException | Error e) { // any error is a finding
            run.failure = e;
        }
        return run;
    }

    @Override
    public long seed() {
        return stage.streams.seed();
    }

    @Override
    public @Nullable Throwable failure() {
        return failure;
    }

    @Override
    public Counters counters() {
        return stage.counters;
    }

    @Override
    public long simulatedNanos() {
        return stage.now();
    }

    /// The last faults, requests, replies, events and commits.
    public String trace(int lines) {
        return stage.journal.last(lines);
    }

    /// What has happened before the failure, and how to repeat it.
    String failureReport() {
        StringWriter reason = new StringWriter();
        if (failure instanceof InvariantViolation) {
            reason.append(failure.getMessage());
        } else if (failure != null) {
            failure.printStackTrace(new PrintWriter(reason));
        }
        return "%s%nSeed %d fails: %s%nTo reproduce, with all events: ./quorate simulate recipes --seed %d --trace"
                .formatted(trace(TRACED_LINES), seed(), reason, seed());
    }

    private void count(Truth.Commit commit) {
        if (commit.txn().txn().type() == OpCode.DELETE_CONTAINER) {
            stage.count(Situation.CONTAINER_REMOVED);
        }
        if (commit.txn().zxid().counter() == 1 && !commit.before().zxid().equals(Zxid.ZERO)) {
            stage.count(Situation.LEADER_CHANGED);
        }
    }

    private void run() {
        faults.servers.startAll();
        TimedFaults timed = new TimedFaults(stage, faults, applications);
        timed.schedule();
        stage.world.runUntil(stage.calmAtNanos);
        stage.journal.note("FAULT", () -> "all faults end");
        faults.servers.endAllFaults();
        stage.world.endRareDelays();
        await(this::unsettled);
        if (seed() % 4 == 0) {
            keepLeaseOverSilence();
        } else if (seed() % 16 == 1) {
            evictAmongLocalWaiters(timed);
        } else if (seed() % 16 == 9) {
            raceWithTurns(timed);
        } else if (seed() % 8 == 2) {
            new SlowCalls(stage, faults, applications).writeToSlowDisks(holdOnHealthyEnsemble());
        } else if (seed() % 8 == 3) {
            await(this::unhealthy);
            new SlowCalls(stage, faults, applications)
                    .setAgainstARival(applications.running().getFirst().client);
        }
        applications.running().forEach(Application::leaveAll);
        await(this::leftOver);
    }

    private void await(Supplier<@Nullable InvariantViolation> problem) {
        long deadlineNanos = stage.now() + SETTLE_NANOS;
        InvariantViolation found;
        do {
            stage.runFor(stage.timeoutNanos / 8);
            found = problem.get();
        } while (found != null && stage.now() < deadlineNanos);
        if (found != null) {
            throw found;
        }
    }

    private @Nullable InvariantViolation unsettled() {
        List<Application> running = applications.running();
        for (Application application : running) {
            Registrant registrant = application.registrant;
            InvariantViolation problem = application.unsettled();
            if (problem != null) {
                return problem;
            }
            if (registrant.isRegistered()
                    && running.stream()
                            .noneMatch(other ->
                                    other.client.host == application.client.host && other.registrant.isPresent())) {
                return registrant.missing();
            }
        }
        for (String lock : Locks.ALL) {
            for (Znode znode : stage.truth.children(lock)) {
                return Guarantee.R_ORPHAN.violation("no application waits, but %s has %s", lock, znode.nameString());
            }
        }
        return null;
    }

    private Attempt holdOnHealthyEnsemble() {
        await(this::unhealthy);
        Attempt lease = applications.running().getFirst().hold(Locks.MUTEX);
        awaitLease(lease);
        stage.runFor(stage.timeouts(faults.random, 0.5, 1));
        return lease;
    }

    /// With a healthy ensemble, neither time nor the silence of one connection ends a lease.
    private void keepLeaseOverSilence() {
        Attempt lease = holdOnHealthyEnsemble();
        RecipeClient client = lease.client;
        int writes = client.writes();
        stage.runFor(stage.timeoutNanos);
        if (client.writes() == writes) {
            stage.count(Situation.LEASE_RENEWED_WITHOUT_TXNS);
        } else if (stage.confirmsSessions && !stage.changesTimeouts) {
            // A server that has granted a longer timeout confirms less often than the client asks.
            throw Guarantee.R_QUIET.violation("%s writes, although its server can vouch for it", lease);
        }
        Wire wire = client.wire();
        if (wire != null) {
            faults.record(Fault.SILENT_CONNECTION, client.process);
            Faults.silence(wire, stage.now() + stage.timeoutNanos);
        }
        if (seed() % 8 == 0) {
            // The holder then takes its server for slow at first.
            client.process.schedule(0, () -> new ZnodeUser(stage, applications.calls, client, lease).set(() -> {}));
        }
        stage.runFor(stage.timeoutNanos);
        if (!lease.isValid()) {
            throw Guarantee.R_KEPT.violation("%s has ended, although only one connection has failed", lease);
        }
        stage.count(Situation.LEASE_OUTLASTS_A_SILENT_SERVER);
    }

    /// The third of these waiters is the first whose znode others may take over. An operator deletes that znode.
    private void evictAmongLocalWaiters(TimedFaults timed) {
        Application application = applications.running().getFirst();
        await(this::unhealthy);
        application.client.sharesName = true;
        List<Attempt> waiters =
                Stream.generate(() -> application.hold(Locks.MUTEX)).limit(5).toList();
        for (Attempt waiter : waiters) {
            awaitLease(waiter);
            if (waiter == waiters.get(2)) {
                timed.deleteChild(Locks.ALL, znode -> znode.stat().czxid() == waiter.czxid);
                stage.runFor(2 * stage.timeoutNanos);
            }
            application.client.process.schedule(0, waiter::leave);
        }
    }

    /// An operator deletes the znodes of turns before they are watched. In later rounds, another process queues just as
    /// the zxids of turns are reserved.
    private void raceWithTurns(TimedFaults timed) {
        Application busy = applications.running().getFirst();
        Application other = applications.running().getLast();
        await(this::unhealthy);
        busy.client.sharesName = true;
        for (int round = 0; round < 3; round++) {
            List<Attempt> waiters = new ArrayList<>(
                    Stream.generate(() -> busy.hold(Locks.MUTEX, true)).limit(8).toList());
            Attempt evicted = waiters.get(2);
            if (round > 0) {
                var _ = waiters.getFirst()
                        .contender
                        .result()
                        .thenRun(() -> other.client.process.schedule(
                                stage.timeoutNanos / 400, () -> waiters.add(other.hold(Locks.MUTEX))));
            }
            long deadlineNanos = stage.now() + SETTLE_NANOS;
            while (waiters.stream().anyMatch(waiter -> !waiter.left) && stage.now() < deadlineNanos) {
                for (Attempt waiter : waiters) {
                    if (round == 0 && waiter == evicted && applications.leases.hasZnode(waiter)) {
                        timed.deleteChild(Locks.ALL, znode -> znode.stat().czxid() == waiter.czxid);
                    } else if (waiter.token != 0 && !waiter.left) {
                        waiter.client.process.schedule(0, waiter::leave);
                    }
                }
                stage.runFor(stage.timeoutNanos / 500);
            }
        }
    }

    private void awaitLease(Attempt attempt) {
        await(() -> attempt.token != 0 ? null : Guarantee.R_SERVED.violation("%s gets no free lock", attempt));
    }

    private @Nullable InvariantViolation unhealthy() {
        long epoch = stage.truth.tree().zxid().epoch();
        for (Machine machine : stage.world.machines()) {
            if (!machine.isUp()
                    || !machine.status().serving()
                    || machine.status().epoch() < epoch) {
                return Guarantee.I_LIVENESS.violation("server %s does not serve", machine.id());
            }
        }
        return null;
    }

    private @Nullable InvariantViolation leftOver() {
        for (Application application : applications.running()) {
            RecipeClient client = application.client;
            if (!client.recipes.isIdle()) {
                return Guarantee.R_LEAK.violation("%s has left all recipes, but some still exist", client.process);
            }
            if (!client.watches().isEmpty()) {
                return Guarantee.R_LEAK.violation("%s still has the watches %s", client.process, client.watches());
            }
        }
        Tree tree = stage.truth.tree();
        for (SessionId owner : tree.ephemeralOwners()) {
            return Guarantee.R_ORPHAN.violation(
                    "session %s still has %s", owner, tree.ephemeralsOf(owner).keyList());
        }
        for (Machine machine : stage.world.machines()) {
            if (machine.isUp() && machine.status().counts().watches() > 0) {
                return Guarantee.R_LEAK.violation("server %s still has watches", machine.id());
            }
        }
        return null;
    }
}
