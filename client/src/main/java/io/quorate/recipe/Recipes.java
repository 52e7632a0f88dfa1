package io.quorate.recipe;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// All recipes of one client: starts them, and passes them what happens to the session.
public final class Recipes {
    private final RecipeContext link;
    private final Heartbeat heartbeat;

    /// @param chroot empty, or the path up to which missing parents are persistent
    /// @param acl for all znodes that the recipes create
    /// @param randomId distinguishes the znodes of this client from those of all others
    public Recipes(Environment environment, String chroot, List<Acl> acl, long randomId) {
        link = new RecipeContext(environment, chroot, acl, randomId);
        heartbeat = new Heartbeat(link);
    }

    /// @param waits whether to wait if another contender has the lock
    public Contender contend(LockSpec lock, boolean waits) {
        return LocalQueue.contend(link, lock, waits);
    }

    /// Adds a read lock to the write lock of `writer`, before all waiters. It has the same fencing token.
    public Contender downgrade(Contender writer, LockSpec read) {
        return LocalQueue.downgrade(writer, read);
    }

    public GuardedRead guardedRead(Contender holder, String path) {
        return started(new GuardedRead(holder, path), holder);
    }

    /// Applies one change, and creates no znode that it does not name.
    public ZnodeTransaction guardedWrite(Contender holder, TransactionStep change) {
        return started(new ZnodeTransaction(link, List.of(change), ZnodeTransaction.Mode.PLAIN), holder);
    }

    /// @param holderId unique for each acquisition
    /// @param hasPassed throws an `IllegalArgumentException` for a text that is not a time
    public TimedLockChange changeTimedLock(
            TimedLockChange.Kind kind, String path, String holderId, Predicate<String> hasPassed, String until) {
        return started(new TimedLockChange(link, kind, path, holderId, hasPassed, until), null);
    }

    public QueueQuery queryQueue(String path, int maxOwners) {
        return started(new QueueQuery(link, path, maxOwners), null);
    }

    /// @param holder null unless the recipe is to run behind a {@link Fence}; so also in the next methods
    /// @param lists whether to read the children instead of the data
    public ZnodeRead read(@Nullable Contender holder, String path, boolean lists) {
        return started(new ZnodeRead(link, path, lists), holder);
    }

    /// @param expected as it was read; null to create the znode
    public Recipe<ZnodeWrite.Outcome> write(
            @Nullable Contender holder, String path, @Nullable Stat expected, byte[] data) {
        if (expected != null) {
            return started(new ZnodeWrite(link, path, expected, data), holder);
        }
        var create = new TransactionStep(TransactionStep.Kind.CREATE, path, data, Requests.ANY_VERSION);
        return started(new ZnodeTransaction(link, List.of(create), ZnodeTransaction.Mode.CREATE_IF_ABSENT), holder);
    }

    /// @param changes at least one
    public ZnodeTransaction commit(@Nullable Contender holder, List<TransactionStep> changes) {
        return started(new ZnodeTransaction(link, changes, ZnodeTransaction.Mode.WITH_PARENTS), holder);
    }

    public TreeDeletion deleteTree(@Nullable Contender holder, String path) {
        return started(new TreeDeletion(link, path), holder);
    }

    private static <R extends Recipe<?>> R started(R recipe, @Nullable Contender holder) {
        recipe.startFor(holder);
        return recipe;
    }

    public Presence register(String path, byte[] data) {
        Presence presence = new Presence(link, path, data);
        presence.begin();
        return presence;
    }

    public <T> Mirror<T> mirror(String path, Mirror.Scope scope, Mirror.Listener<T> listener) {
        Mirror<T> mirror = new Mirror<>(link, path, scope, listener);
        mirror.begin();
        return mirror;
    }

    /// The time between the end of a lease and the earliest expiry of its session.
    public long marginNanos() {
        return link.clock.marginNanos();
    }

    /// Whether the server has not answered for a sixth of the session timeout.
    public boolean isSilent() {
        return link.isSilent();
    }

    /// How long this client has been waiting for any answer from the servers.
    public long unansweredNanos() {
        return link.unansweredNanos();
    }

    public LeaseCounts leases() {
        link.endOverdueLeases();
        return link.leases;
    }

    public int waiters() {
        return link.queues.values().stream().mapToInt(LocalQueue::size).sum();
    }

    public long longestWaitNanos() {
        return link.queues.values().stream()
                .filter(queue -> queue.size() > 0)
                .mapToLong(queue -> link.now() - queue.first().beginNanos)
                .max()
                .orElse(0);
    }

    /// Whether all recipes have finished and left nothing behind.
    public boolean isIdle() {
        return link.recipes.isEmpty() && link.queues.isEmpty() && !link.hasRoutes();
    }

    /// @param handshakeSentNanos taken before the request for this connection was sent
    public void onConnected(SessionId session, int timeoutMillis, long handshakeSentNanos) {
        if (link.closed) {
            return;
        }
        link.clock.onHandshake(handshakeSentNanos, timeoutMillis, !session.equals(link.session));
        link.session = session;
        link.setConnected(true);
        link.silentHeartbeats = 0;
        link.recent.clear();
        heartbeat.onConnected();
        link.tellAll(recipe -> {
            recipe.onConnected();
            recipe.resume();
        });
    }

    public void onDisconnected() {
        link.setConnected(false);
        link.tellAll(Recipe::onContactChanged);
    }

    /// @param isGivenUp false if a server has said that the session has ended
    public void onExpired(boolean isGivenUp) {
        link.sessionsGivenUp += isGivenUp ? 1 : 0;
        onDisconnected();
        link.endOverdueLeases();
        link.tellAll(Recipe::onSessionEnded);
    }

    /// @param zxid of the txn, or any constant if the server does not send it
    public void onEvent(EventType type, String path, long zxid) {
        for (Recipe<?> recipe : link.routedTo(path)) {
            if (recipe instanceof Mirror<?> mirror) {
                mirror.onEvent(type, path, zxid);
            } else {
                recipe.onEvent(type, path);
            }
            recipe.step();
        }
        String above = path;
        while (above.length() > 1) {
            above = ZnodePath.parent(above);
            for (Recipe<?> recipe : link.routedTo(above)) {
                if (recipe instanceof Mirror<?> mirror) {
                    mirror.onEvent(type, path, zxid);
                    mirror.step();
                }
            }
        }
    }

    /// Ends all leases and recipes.
    ///
    /// @return completes when each holder has left or has had its margin. The caller then closes the session, which
    ///     deletes the znodes.
    public CompletableFuture<Void> close() {
        link.endOverdueLeases();
        // Only the holders need their znodes until then.
        List.copyOf(link.queues.values()).forEach(LocalQueue::close);
        if (!link.leases.allLeft().isDone()) {
            link.tellAll(recipe -> {
                if (recipe instanceof Presence presence) {
                    var _ = presence.leave();
                }
            });
        }
        link.closed = true;
        link.connected = false;
        link.tellAll(Recipe::onClosed);
        return link.leases.allLeft();
    }
}
