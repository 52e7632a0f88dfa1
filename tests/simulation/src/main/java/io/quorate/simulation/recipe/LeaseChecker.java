package io.quorate.simulation.recipe;

import io.quorate.model.EventType;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.Txn;
import io.quorate.recipe.LockKind;
import io.quorate.recipe.LockSpec;
import io.quorate.recipe.QueueNames;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Change;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Checks the leases of all processes against each other and against the committed queues.
final class LeaseChecker {
    /// The share of the margin that clocks with different rates leave at least.
    private static final double MARGIN_AFTER_DRIFT = 0.75;

    private static final long TIMER_TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    final QueueChecker queues;

    private final Stage stage;
    private final Predicate<SessionId> isOperator;
    private final Map<String, Attempt> attempts = new LinkedHashMap<>();
    private final List<Attempt> leases = new ArrayList<>();
    private final Set<String> owners = new HashSet<>();

    /// The zxids in which each session has created contenders.
    private final Map<SessionId, NavigableSet<Long>> created = new HashMap<>();

    /// The czxids of the znodes that an operator has deleted. Only the guard protects such a lease.
    private final Set<Long> evicted = new HashSet<>();

    /// Those that were deleted before a lease on them was released.
    private final Set<Long> evictedBeforeRelease = new HashSet<>();

    /// For the czxid of a write znode, that of the read znode with the same number.
    private final Map<Long, Long> downgrades = new HashMap<>();

    LeaseChecker(Stage stage, Predicate<SessionId> isOperator) {
        this.stage = stage;
        this.isOperator = isOperator;
        queues = new QueueChecker(stage, attempts.values());
        stage.truth.onCommit(this::onCommit);
    }

    Attempt begin(RecipeClient client, String path, LockKind kind, boolean visibleToKazoo, boolean waits) {
        return begin(client, path, kind, visibleToKazoo, waits, null);
    }

    private Attempt begin(
            RecipeClient client,
            String path,
            LockKind kind,
            boolean visibleToKazoo,
            boolean waits,
            @Nullable Attempt writer) {
        String name = client.process + "#" + attempts.size();
        client.process.note(() -> "%s %s %s as %s".formatted(waits ? "ACQUIRES" : "TRIES", kind, path, name));
        // Only waiters with one name pass a znode on.
        String owner = client.sharesName && kind != LockKind.LATCH ? client.process.toString() : name;
        owners.add(owner);
        Attempt attempt = new Attempt(
                name,
                client,
                new LockSpec(path, kind, owner, visibleToKazoo, kind == LockKind.PERMIT ? Locks.PERMITS : 1),
                waits,
                writer);
        attempt.beginZxid = stage.truth.tree().zxid().value();
        attempts.put(name, attempt);
        return attempt;
    }

    /// As Curator does it: a read znode with the number of the write znode.
    Attempt downgrade(Attempt writer) {
        return begin(writer.client, writer.lock.path(), LockKind.READ, writer.lock.visibleToKazoo(), true, writer);
    }

    void checkOwner(String name) {
        if (!owners.contains(name)) {
            throw Guarantee.R_NO_ERROR.violation("the holder is said to be '%s', which no contender is", name);
        }
    }

    Attempt named(String name) {
        return Objects.requireNonNull(attempts.get(name), name);
    }

    boolean isEvicted(Attempt lease) {
        return evicted.contains(lease.czxid) || lease.client.isMisled(lease.session);
    }

    boolean hasZnode(Attempt lease) {
        for (Znode znode : stage.truth.children(lease.lock.path())) {
            if (znode.stat().czxid() == lease.czxid
                    && (lease.lock.kind() == LockKind.READ
                            || Truth.text(znode.data()).equals(lease.lock.owner()))) {
                return true;
            }
        }
        return false;
    }

    List<RecipeClient> holders() {
        return leases.stream().filter(Attempt::holds).map(lease -> lease.client).toList();
    }

    /// A valid lease of this client, or null.
    @Nullable
    Attempt leaseOf(RecipeClient client) {
        for (Attempt lease : leases) {
            if (lease.client == client && lease.isValid()) {
                return lease;
            }
        }
        return null;
    }

    void onGranted(Attempt lease) {
        ClientProcess process = lease.client.process;
        lease.token = lease.contender.token();
        lease.session = lease.client.sessionId();
        lease.czxid = Objects.requireNonNullElse(createdBy(lease.session).floor(lease.token), 0L);
        if (lease.writer != null) {
            lease.czxid = downgrades.getOrDefault(lease.writer.czxid, 0L);
            stage.count(Situation.LOCK_DOWNGRADED);
        } else if (lease.czxid != lease.token) {
            if (evictedBeforeRelease.contains(lease.czxid) && !hasZnode(lease)) {
                throw Guarantee.R_EXCLUSIVE.violation(
                        "%s begins on a znode that was deleted under its predecessor", lease);
            }
            stage.count(Situation.ZNODE_PASSED_ON);
        }
        lease.grantedNanos = process.nanoTime();
        lease.validUntilNanos = process.nanoTime() + lease.contender.remainingNanos();
        process.note(() -> "HOLDS " + lease + " with token " + new Zxid(lease.token));
        if (!lease.isValid()) {
            throw Guarantee.R_LEASE.violation("%s is granted, but has already ended", lease);
        }
        if (!isEvicted(lease)) {
            for (Attempt earlier : leases) {
                compare(earlier, lease);
            }
            if (!hasZnode(lease)) {
                throw Guarantee.R_TOKEN.violation("%s is granted, but has no znode with its token", lease);
            }
        }
        leases.add(lease);
        if (lease.writer == null) {
            queues.checkOrder(lease);
        }
        if (lease.lock.kind() == LockKind.PERMIT) {
            checkPermits();
        }
        if (!lease.isShared()) {
            stage.count(Situation.EXCLUSIVE_LEASE_GRANTED);
        }
        if (!lease.firstSession.equals(SessionId.NONE) && !lease.firstSession.equals(lease.client.sessionId())) {
            stage.count(Situation.LEASE_GRANTED_IN_A_LATER_SESSION);
        }
    }

    private NavigableSet<Long> createdBy(SessionId session) {
        return created.computeIfAbsent(session, _ -> new TreeSet<>());
    }

    private void checkPermits() {
        List<Attempt> valid = leases.stream()
                .filter(one -> one.lock.kind() == LockKind.PERMIT && one.isValid() && !isEvicted(one))
                .toList();
        if (valid.size() > Locks.PERMITS) {
            throw Guarantee.R_EXCLUSIVE.violation("%s all have a permit", valid);
        }
        if (valid.size() == Locks.PERMITS) {
            stage.count(Situation.ALL_PERMITS_TAKEN);
        }
    }

    /// Its holders are told now, and have the margin to stop.
    void onClosing(RecipeClient client) {
        endBy(client, client.process.nanoTime(), Situation.CLOSED_WHILE_HOLDING);
    }

    void onShortened(RecipeClient client, long untilNanos) {
        endBy(client, untilNanos, Situation.TIMEOUT_OF_A_HOLDER_SHORTENED);
    }

    private void endBy(RecipeClient client, long nanos, Situation ifHolding) {
        if (leaseOf(client) != null) {
            stage.count(ifHolding);
        }
        leases.stream().filter(lease -> lease.client == client).forEach(lease -> lease.endBy(nanos));
    }

    private void compare(Attempt earlier, Attempt lease) {
        if (earlier.czxid == lease.czxid && lease.isShared()) {
            queues.checkJoinedInTime(earlier.beginZxid > lease.beginZxid ? earlier : lease);
            stage.count(Situation.READERS_SHARE_A_ZNODE);
        }
        if (!earlier.excludes(lease)) {
            if (earlier.isValid() && earlier.lock.path().equals(lease.lock.path())) {
                stage.count(Situation.SHARED_LEASES_OVERLAP);
            }
            return;
        }
        earlier.succeeded = true;
        if (earlier.holds() && !isEvicted(earlier)) {
            if (earlier.isValid()) {
                throw Guarantee.R_EXCLUSIVE.violation("%s is granted while %s is valid", lease, earlier);
            }
            if (!earlier.client.process.isPaused()) {
                throw Guarantee.R_LOSS.violation("%s is granted before %s is reported lost", lease, earlier);
            }
            stage.count(Situation.LEASE_GRANTED_WHILE_FORMER_HOLDER_IS_PAUSED);
        }
        if (lease.token <= earlier.token) {
            throw Guarantee.R_TOKEN.violation(
                    "%s has token %s, and before it %s had %s",
                    lease, new Zxid(lease.token), earlier, new Zxid(earlier.token));
        }
    }

    /// Called after each step of the holder's process.
    void follow(Attempt lease) {
        RecipeClient client = lease.client;
        if (lease.isValid()) {
            long untilNanos = client.process.nanoTime() + lease.contender.remainingNanos();
            if (untilNanos - lease.validUntilNanos < 0) {
                throw Guarantee.R_LEASE.violation("%s ends earlier than it has said", lease);
            }
            lease.validUntilNanos = untilNanos;
        } else if (lease.holds() && lease.overdueNanos() > TIMER_TOLERANCE_NANOS && !client.process.isPaused()) {
            throw Guarantee.R_LOSS.violation(
                    "%s has ended %d ms ago, and is not reported lost",
                    lease, TimeUnit.NANOSECONDS.toMillis(lease.overdueNanos()));
        }
        // A holder begins to watch its znodes at a heartbeat.
        long watchedAfterNanos = client.timeoutNanos() / 2;
        if (lease.holds()
                && evicted.contains(lease.czxid)
                && !lease.lock.visibleToKazoo()
                && client.hasCaughtUpWith(lease.lock.path())
                && client.process.nanoTime() - lease.grantedNanos > watchedAfterNanos
                && client.connectedForNanos() > watchedAfterNanos
                && client.process.runningNanos() > watchedAfterNanos) {
            throw Guarantee.R_LOSS.violation("the znode of %s is deleted, and it is not reported lost", lease);
        }
    }

    private void onCommit(Truth.Commit commit) {
        if (commit.txn().txn() instanceof Txn.CloseSession) {
            // A lease that was released has promised this time too.
            leases.stream()
                    .filter(lease -> lease.session.equals(commit.session())
                            && !lease.client.isClosed()
                            && !lease.client.isMisled(lease.session))
                    .forEach(lease -> checkMargin(lease, "its session expires"));
        }
        for (Change change : commit.changes()) {
            if (!Locks.isLock(Truth.parent(change.path()))) {
                continue;
            }
            if (change.type() == EventType.CREATED) {
                createdBy(commit.session()).add(commit.txn().zxid().value());
                for (Znode other : Objects.requireNonNull(commit.after().find(Truth.parent(change.path())))
                        .childZnodes()) {
                    if (QueueNames.number(other.nameString()) == QueueNames.number(change.path())) {
                        downgrades.put(other.stat().czxid(), commit.txn().zxid().value());
                    }
                }
                queues.checkQueuedOnce(
                        change.path(), Objects.requireNonNull(commit.after().find(change.path())));
            } else if (change.type() == EventType.DATA_CHANGED) {
                stage.count(Situation.PLACE_INHERITED);
            } else {
                onDeleted(
                        commit,
                        Truth.parent(change.path()),
                        Objects.requireNonNull(commit.before().find(change.path())));
            }
        }
    }

    private void onDeleted(Truth.Commit commit, String lock, Znode znode) {
        if (isOperator.test(commit.session())) {
            evicted.add(znode.stat().czxid());
            if (leases.stream().anyMatch(lease -> lease.czxid == znode.stat().czxid() && !lease.left)) {
                evictedBeforeRelease.add(znode.stat().czxid());
            }
            queues.onEviction(lock);
        }
        for (Attempt lease : leases) {
            if (lease.czxid != znode.stat().czxid()
                    || lease.left
                    || isEvicted(lease)
                    || !lease.client.process.isAlive()) {
                continue;
            }
            if (commit.txn().txn() instanceof Txn.CloseSession) {
                stage.count(Situation.SESSION_OF_A_HOLDER_EXPIRED);
            }
            checkMargin(lease, "its znode is deleted");
        }
    }

    private void checkMargin(Attempt lease, String event) {
        if (lease.overdueNanos() < stage.timeoutNanos / 6.0 * MARGIN_AFTER_DRIFT) {
            throw Guarantee.R_MARGIN.violation(
                    "%s ends, and %d ms later %s", lease, TimeUnit.NANOSECONDS.toMillis(lease.overdueNanos()), event);
        }
    }
}
