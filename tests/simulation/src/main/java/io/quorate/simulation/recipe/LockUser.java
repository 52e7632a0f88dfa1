package io.quorate.simulation.recipe;

import io.quorate.recipe.Contender;
import io.quorate.recipe.LockKind;
import io.quorate.recipe.QueueQuery;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A thread of an application that takes locks and campaigns, one after the other, until the faults end.
final class LockUser {
    private final Stage stage;
    private final LeaseChecker leases;
    private final CallChecker calls;
    private final RecipeClient client;
    private final ClientProcess process;
    private final RandomGenerator random;
    private final List<String> locks;

    private @Nullable Attempt attempt;
    private @Nullable GuardedWork work;
    private @Nullable QueueQuery query;
    private boolean waits;
    private boolean lost;
    private int connectionsAtGrant;

    LockUser(Stage stage, LeaseChecker leases, CallChecker calls, RecipeClient client, List<String> locks) {
        this.stage = stage;
        this.leases = leases;
        this.calls = calls;
        this.client = client;
        this.locks = locks;
        process = client.process;
        random = process.random();
        rest();
    }

    private void rest() {
        process.schedule(stage.timeouts(random, 0, random.nextInt(4) == 0 ? 2 : 0.3), this::begin);
    }

    private void begin() {
        if (stage.isCalm() || !client.isOpen()) {
            return;
        }
        String path = Stage.pick(random, locks);
        if (random.nextInt(12) == 0) {
            query = client.recipes.queryQueue(path, 1);
            return;
        }
        LockKind kind = switch (path) {
            case Locks.MUTEX -> LockKind.MUTEX;
            case Locks.ELECTION -> LockKind.LATCH;
            case Locks.SEMAPHORE -> LockKind.PERMIT;
            default -> random.nextInt(3) == 0 ? LockKind.WRITE : LockKind.READ;
        };
        waits = random.nextInt(8) > 0;
        Attempt begun = leases.begin(
                client, path, kind, kind != LockKind.LATCH && kind != LockKind.PERMIT && random.nextInt(5) == 0, waits);
        attempt = begun;
        lost = false;
        if (random.nextInt(4) == 0) {
            process.schedule(stage.timeouts(random, 0, random.nextBoolean() ? 0.005 : 1), () -> {
                if (begun.token == 0 && !begun.left) {
                    stage.count(Situation.WAITER_GAVE_UP);
                    giveUp(begun);
                }
            });
        }
    }

    /// As an interrupt does, or a timeout.
    private void giveUp(Attempt waiter) {
        if (waiter == attempt && random.nextBoolean()) {
            waits = false;
            waiter.contender.stopWaiting();
        } else {
            leave(waiter);
        }
    }

    private void leaveOrDowngrade(Attempt lease) {
        if (lease == attempt
                && lease.lock.kind() == LockKind.WRITE
                && !stage.isCalm()
                && client.isOpen()
                && random.nextBoolean()) {
            attempt = leases.downgrade(lease);
            waits = true;
            lost = false;
        } else {
            leave(lease);
        }
    }

    private void leave(Attempt leaving) {
        if (leaving != attempt) {
            return;
        }
        if (leaving.isValid() && client.connections() > connectionsAtGrant) {
            stage.count(Situation.LEASE_OUTLASTS_A_RECONNECT);
        }
        process.note(() -> "LEAVES " + leaving);
        leaving.leave();
        attempt = null;
        rest();
    }

    /// Called after each step of the process.
    void poll() {
        if (query != null && query.result().isDone()) {
            Application.resultOf("a query of " + process, query.result()).forEach(leases::checkOwner);
            stage.count(Situation.HOLDER_QUERIED);
            query = null;
            rest();
        }
        Attempt current = attempt;
        if (current != null && current.writer != null && !current.writer.left) {
            leases.follow(current.writer);
        }
        if (current != null && current.token != 0) {
            leases.follow(current);
            if (!lost && !current.holds()) {
                onLost(current);
            }
        } else if (current != null && current.contender.result().isDone()) {
            onResult(current);
        }
        if (work != null) {
            work.poll();
        }
    }

    private void onResult(Attempt current) {
        if (current.writer != null) {
            boolean isLost =
                    !current.writer.holds() && current.contender.result().isCompletedExceptionally();
            current.writer.leave();
            if (isLost) {
                leave(current);
                return;
            }
        }
        if (!Application.resultOf("the attempt " + current, current.contender.result())) {
            if (waits) {
                throw Guarantee.R_SERVED.violation("%s has stopped waiting by itself", current);
            }
            stage.count(Situation.LOCK_WAS_NOT_FREE);
            leave(current);
            return;
        }
        if (random.nextInt(20) == 0) {
            // A cancellation crosses the delivery of the lease.
            stage.count(Situation.GAVE_UP_AS_IT_WAS_GRANTED);
            leave(current);
            return;
        }
        leases.onGranted(current);
        connectionsAtGrant = client.connections();
        double longest = stage.isCalm() ? 0.02 : Stage.pick(random, List.of(0.02, 0.1, 0.5, 3.0));
        long untilCalmNanos = Math.max(stage.calmAtNanos - stage.now(), 0) + stage.timeoutNanos / 50;
        process.schedule(Math.min(stage.timeouts(random, 0, longest), untilCalmNanos), () -> leaveOrDowngrade(current));
        // After a downgrade, a write of the former lease may still be in flight.
        int kindOfWork = current.writer != null ? 0 : random.nextInt(5);
        work = kindOfWork > 2 ? new GuardedWork(stage, leases, current) : null;
        if (work != null) {
            work.start();
        } else if (kindOfWork > 0) {
            new ZnodeUser(stage, calls, client, current).next();
        }
    }

    private void onLost(Attempt current) {
        lost = true;
        Contender.End reason = current.contender.end().resultNow();
        process.note(() -> "HAS LOST " + current + ": " + reason);
        if (reason == Contender.End.TIMED_OUT && current.overdueNanos() >= 0) {
            stage.count(Situation.LEASE_TIMED_OUT);
        } else if (reason == Contender.End.ZNODE_DELETED && leases.isEvicted(current)) {
            stage.count(Situation.LEASE_LOST_WITH_ITS_ZNODE);
        } else if (current.overdueNanos() < 0 && !leases.isEvicted(current)) {
            throw Guarantee.R_LEASE.violation("%s ends earlier than it has said: %s", current, reason);
        }
        switch (random.nextInt(3)) {
            case 0 -> leave(current);
            case 1 -> abandon();
            default -> {} // The application releases the lock when its work is done.
        }
    }

    /// The application never releases the lease that it has lost.
    private void abandon() {
        attempt = null;
        rest();
    }

    /// What this thread still waits for or holds, or null.
    @Nullable
    Object unfinished() {
        return query != null ? "a query for the holder" : attempt;
    }
}
