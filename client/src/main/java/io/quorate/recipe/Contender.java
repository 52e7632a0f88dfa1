package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Waits for a lock and holds it. It creates an ephemeral sequential znode, and watches only the nearest contender
/// that excludes it. When its session ends while it waits, it queues again.
///
/// The result is true once it has the lock, and false if it would have to wait and was told not to.
public final class Contender extends Recipe<Boolean> {
    /// Why a lease has ended.
    public enum End {
        RELEASED,
        TIMED_OUT,
        ZNODE_DELETED,
        SESSION_ENDED,
        CLOSED
    }

    private enum Phase {
        WAITING,
        HOLDING,
        ENDED
    }

    private final LockSpec lock;
    private final boolean waits;
    private final MissingParents parents;
    private final CompletableFuture<End> end = new CompletableFuture<>();

    /// The guarded requests without a result.
    final Set<GuardedRequest> guarded = new LinkedHashSet<>(0);

    private Phase phase = Phase.WAITING;
    private String id;

    /// The names of this contender's znodes, lowest first.
    private List<String> own = List.of();

    /// Whether a create was sent whose znodes may exist without being in `own`.
    private boolean uncertain;

    private long token;
    private boolean isFirst;

    /// The znode to watch, and whether that is done.
    private @Nullable String blocker;

    private boolean watchesBlocker;
    private boolean watchesOwn;
    private @Nullable Removal removal;

    Contender(Link link, LockSpec lock, boolean waits) {
        super(link, lock.path());
        this.lock = lock;
        this.waits = waits;
        this.parents = new MissingParents(this, !lock.visibleToKazoo(), this::fail);
        this.id = link.newId();
    }

    /// The zxid that created the znode. The order of the queue is that of these zxids.
    public long token() {
        return token;
    }

    /// How long the lease lasts without a renewal; zero if there is none.
    public long remainingNanos() {
        link.endOverdueLeases();
        return phase == Phase.HOLDING ? Math.max(1, link.clock.remainingNanos(link.now())) : 0;
    }

    /// Completes when the lease ends, or when this contender gives up before it has one.
    public CompletableFuture<End> end() {
        return end;
    }

    /// Releases the lock, or leaves the queue.
    ///
    /// @return completes when the znodes are deleted, or when that has to wait for another connection
    public CompletableFuture<Void> leave() {
        link.endOverdueLeases();
        stop(End.RELEASED);
        if (removal == null) {
            removal = removeZnodes();
        }
        return removal.result();
    }

    @Override
    public void cancel() {
        var unused = leave();
    }

    String znode() {
        return child(own.get(0));
    }

    private String child(String name) {
        return path + "/" + name;
    }

    @Override
    void advance() {
        if (phase != Phase.WAITING) {
            return;
        }
        if (!parents.isEmpty()) {
            parents.createNext();
        } else if (uncertain) {
            search();
        } else if (own.isEmpty()) {
            enqueue();
        } else if (blocker != null) {
            watchBlocker(blocker);
        } else if (!isFirst) {
            send(Requests.getChildren(path), this::onQueue);
        } else if (token == 0) {
            send(Requests.exists(znode()), this::onOwnZnode);
        } else if (!link.clock.allowsLease(link.now())) {
            send(Requests.emptyWrite(znode()), this::onRenewal);
        } else {
            phase = Phase.HOLDING;
            link.holders.add(this);
            result.complete(true);
        }
    }

    private void enqueue() {
        Request create = create("-" + lock.kind().curatorMark);
        uncertain = true;
        send(lock.visibleToKazoo() ? Requests.multi(create, create(lock.kind().kazooMark())) : create, reply -> {
            if (reply.body() instanceof Response.Created(String created, Stat stat)) {
                own = List.of(ZnodePath.name(created));
                token = stat.czxid();
                uncertain = false;
            } else if (!reply.isOk() && !reply.isTemporary()) {
                uncertain = false;
                if (reply.is(ErrorCode.NO_NODE)) {
                    parents.add(path);
                } else {
                    fail(reply);
                }
            }
        });
        send(Requests.getChildren(path), this::onQueue);
    }

    private Request create(String mark) {
        byte[] owner = lock.owner().getBytes(StandardCharsets.UTF_8);
        return Requests.create(child(id + mark), owner, link.acl, Requests.EPHEMERAL_SEQUENTIAL);
    }

    private void search() {
        readAfterEarlierWrites(Requests.getChildren(path), reply -> {
            if (Requests.children(reply) != null) {
                uncertain = false;
            }
            onQueue(reply);
        });
    }

    private void onQueue(Reply reply) {
        List<String> names = Requests.children(reply);
        if (names == null) {
            fail(reply);
            return;
        }
        own = QueueNames.withId(names, id);
        if (own.isEmpty()) {
            forgetPlace();
            return;
        }
        uncertain = false;
        long number = QueueNames.number(own.get(0));
        if (number < 0 || number >= Integer.MAX_VALUE) {
            // From here on, servers give out equal or negative numbers.
            fail(new RecipeFailure(
                    ErrorCode.BAD_ARGUMENTS.code(),
                    path,
                    "its sequence numbers are used up; delete this znode when it has no children"));
            return;
        }
        String ahead = QueueNames.blocker(names, number, lock.kind().shared);
        isFirst = ahead == null;
        if (ahead != null && waits) {
            blocker = child(ahead);
        } else if (ahead != null) {
            cancel();
        }
    }

    private void watchBlocker(String znode) {
        if (watchesBlocker) {
            return;
        }
        send(Requests.getDataAndWatch(znode), reply -> {
            if (reply.isOk() && znode.equals(blocker)) {
                watchesBlocker = true;
                link.route(znode, this);
                return;
            }
            forgetBlocker();
            if (!reply.isOk() && !reply.is(ErrorCode.NO_NODE) && !reply.isTemporary()) {
                // Its ACL or the servers' memory limit allows no watch, so poll.
                pause(link.clock.heartbeatNanos());
            }
        });
    }

    private void onOwnZnode(Reply reply) {
        if (reply.body() instanceof Response.StatOnly(Stat stat)) {
            token = stat.czxid();
        } else if (reply.is(ErrorCode.NO_NODE)) {
            forgetPlace();
        } else if (!reply.isOk()) {
            fail(reply);
        }
    }

    private void onRenewal(Reply reply) {
        if (!reply.isOk()) {
            onOwnZnode(reply);
        } else if (!link.clock.allowsLease(link.now())) {
            // After a pause of this process, heartbeats have to reach the leader first.
            pause(link.clock.heartbeatNanos());
        }
    }

    /// Called at each heartbeat: most leases end before it, and never need the watch.
    void watchOwnZnodes() {
        if (watchesOwn) {
            return;
        }
        watchesOwn = true;
        for (String name : own) {
            link.route(child(name), this);
            send(Requests.getDataAndWatch(child(name)), reply -> {
                if (reply.is(ErrorCode.NO_NODE)) {
                    lose(End.ZNODE_DELETED);
                } else if (!reply.isOk()) {
                    watchesOwn = false;
                }
            });
        }
    }

    @Override
    void onEvent(EventType type, String changed) {
        if (changed.equals(blocker)) {
            // The blocker may have left without ever holding the lock, so the queue is read again.
            forgetBlocker();
        } else if (type == EventType.DELETED) {
            lose(End.ZNODE_DELETED);
        } else {
            watchesOwn = false;
        }
    }

    @Override
    void onConnected() {
        forgetBlocker();
    }

    @Override
    void onSessionEnded() {
        if (phase == Phase.WAITING) {
            // If only this client has given the session up, its znodes would block the queue for a while.
            var unused = removeZnodes();
            forgetPlace();
            own = List.of();
            uncertain = false;
            id = link.newId();
        }
        lose(End.SESSION_ENDED);
    }

    @Override
    void onClosed() {
        super.onClosed();
        stop(End.CLOSED);
    }

    /// The znodes stay for the margin, so that the holder can stop before another one begins.
    void lose(End reason) {
        if (phase == Phase.HOLDING) {
            stop(reason);
            link.environment.schedule(link.clock.marginNanos(), this::cancel);
        }
    }

    private void fail(Reply reply) {
        if (!reply.isTemporary()) {
            fail(new RecipeFailure(reply.code(), path, null));
        }
    }

    private void fail(RecipeFailure failure) {
        result.completeExceptionally(failure);
        cancel();
    }

    private void stop(End reason) {
        if (phase == Phase.ENDED) {
            return;
        }
        phase = Phase.ENDED;
        finish();
        forgetBlocker();
        link.holders.remove(this);
        own.forEach(name -> link.unroute(child(name), this));
        end.complete(reason);
        result.complete(false);
        List.copyOf(guarded).forEach(GuardedRequest::onLeaseEnded);
    }

    private Removal removeZnodes() {
        Removal started = new Removal(link, path, own, uncertain ? id : null);
        started.begin();
        return started;
    }

    private void forgetPlace() {
        forgetBlocker();
        isFirst = false;
        token = 0;
    }

    private void forgetBlocker() {
        if (blocker != null) {
            link.unroute(blocker, this);
        }
        blocker = null;
        watchesBlocker = false;
    }
}
