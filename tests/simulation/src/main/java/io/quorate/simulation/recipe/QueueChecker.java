package io.quorate.simulation.recipe;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.recipe.LockKind;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Znode;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks the committed queues against the waiters: their order, their number of znodes, and their wake-ups.
final class QueueChecker {
    private final Stage stage;
    private final Collection<Attempt> attempts;
    private final Set<String> locksWithEvictions = new HashSet<>();
    private final Map<String, Integer> wokenByDeletion = new HashMap<>();
    private final Map<String, SessionId> owners = new HashMap<>();
    private final Map<SessionId, Long> sessionZxids = new HashMap<>();

    /// @param attempts a view of all, in the order of their start
    QueueChecker(Stage stage, Collection<Attempt> attempts) {
        this.stage = stage;
        this.attempts = attempts;
        stage.truth.onCommit(commit -> {
            if (commit.txn().txn() instanceof Txn.CreateSession) {
                sessionZxids.put(commit.session(), commit.txn().zxid().value());
            }
        });
    }

    void onEviction(String path) {
        locksWithEvictions.add(path);
    }

    void checkOrder(Attempt lease) {
        for (Attempt earlier : attempts) {
            if (earlier == lease || lease.lock.kind() == LockKind.LATCH) {
                return;
            }
            if (earlier.waitsFor(lease.client, lease.lock.path())
                    && earlier.writer == null
                    && !earlier.contender.result().isDone()) {
                throw Guarantee.R_SERVED.violation("%s overtakes %s", lease, earlier);
            }
        }
    }

    /// The reader shares the znode of an earlier one.
    void checkJoinedInTime(Attempt reader) {
        for (Znode other : stage.truth.children(reader.lock.path())) {
            long czxid = other.stat().czxid();
            if (other.nameString().contains("__WRIT__") && czxid > reader.czxid && czxid <= reader.beginZxid) {
                throw Guarantee.R_SERVED.violation("%s overtakes %s", reader, other.nameString());
            }
        }
    }

    /// A create of a session that the client has given up may still arrive later; its expiry removes that znode.
    void checkNoOrphans(RecipeClient client, String path) {
        Set<Long> places = new HashSet<>();
        for (Znode znode : stage.truth.children(path)) {
            long czxid = znode.stat().czxid();
            if (!client.hasHad(znode.owner()) || attempts.stream().anyMatch(one -> one.czxid == czxid && !one.left)) {
                continue;
            }
            long waiters =
                    attempts.stream().filter(one -> one.waitsFor(client, path)).count();
            long allowed = path.equals(Locks.ELECTION)
                    ? waiters
                    : Math.min(
                            waiters,
                            1
                                    + attempts.stream()
                                            .filter(one -> one.writer != null && one.waitsFor(client, path))
                                            .count());
            boolean isOrphan = znode.owner().equals(client.sessionId())
                    ? places.add(czxid) && places.size() > allowed
                    : czxid < sessionZxids.getOrDefault(client.sessionId(), 0L);
            if (isOrphan) {
                throw Guarantee.R_ORPHAN.violation(
                        "%s has left %s/%s behind", client.process, path, znode.nameString());
            }
            if (waiters > allowed) {
                stage.count(Situation.WAITERS_SHARE_A_PLACE);
            }
        }
    }

    /// A waiter that is woken reads the queue.
    void onWoken(RecipeClient client, String deleted, List<Request> requests) {
        String path = Truth.parent(deleted);
        long woken = requests.stream()
                .filter(request -> request.op() == OpCode.GET_CHILDREN && path.equals(request.path()))
                .count();
        if (woken == 0 || !Locks.isLock(path) || path.equals(Locks.SEMAPHORE) || locksWithEvictions.contains(path)) {
            return;
        }
        if (client.hasHad(owners.getOrDefault(deleted, SessionId.NONE))) {
            // A waiter also watches its own znode.
            return;
        }
        stage.count(Situation.WAITER_WOKEN);
        long readers = attempts.stream()
                .filter(attempt ->
                        attempt.client == client && attempt.isShared() && attempt.token == 0 && !attempt.left)
                .count();
        if (wokenByDeletion.merge(deleted, (int) Math.max(0, woken - readers), Integer::sum) > 1) {
            throw Guarantee.R_ONE_WAKES.violation("the deletion of %s wakes more than one exclusive waiter", deleted);
        }
    }

    private static String idOf(Znode contender) {
        return contender.nameString().replaceFirst("(-|__).*", "");
    }

    void checkQueuedOnce(String path, Znode created) {
        owners.put(path, created.owner());
        for (Znode other : stage.truth.children(Truth.parent(path))) {
            if (other.owner().equals(created.owner())
                    && idOf(other).equals(idOf(created))
                    && other.stat().czxid() != created.stat().czxid()) {
                throw Guarantee.R_ORPHAN.violation("%s is created, but its contender has %s", path, other.nameString());
            }
        }
    }
}
