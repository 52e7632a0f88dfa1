package io.quorate.client;

import io.quorate.recipe.Contender;
import io.quorate.recipe.LockKind;
import io.quorate.recipe.LockSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A lock across processes. The waiters of one coordinator get it in the order of their arrival. They share one place
/// on the servers, so coordinators take turns, and a release wakes only the next.
///
/// The lock belongs to a {@link Lease}, not to a thread, and is not reentrant: a second `acquire` waits for the
/// first lease to end, also in the same thread. An interrupt or a timeout leaves nothing in the queue.
public final class Lock {
    private final RecipeCalls calls;
    private final String path;
    private final LockKind kind;

    /// Null for this process.
    private final @Nullable String owner;

    private final boolean visibleToKazoo;
    private final int permits;

    /// The write lock that the caller holds, if this is the read lock beside it.
    private final @Nullable Contender writer;

    Lock(RecipeCalls calls, String path, LockKind kind) {
        this(calls, path, kind, null, false, 1);
    }

    Lock(RecipeCalls calls, String path, LockKind kind, @Nullable String owner, boolean visibleToKazoo, int permits) {
        this(calls, path, kind, owner, visibleToKazoo, permits, null);
    }

    private Lock(
            RecipeCalls calls,
            String path,
            LockKind kind,
            @Nullable String owner,
            boolean visibleToKazoo,
            int permits,
            @Nullable Contender writer) {
        this.writer = writer;
        this.calls = calls;
        this.path = path;
        this.kind = kind;
        this.owner = owner;
        this.visibleToKazoo = visibleToKazoo;
        this.permits = permits;
    }

    /// The same lock, with this text as its {@link #holder} instead of `pid@host`.
    ///
    /// @throws IllegalArgumentException if the text has more than 10,000 characters
    public Lock as(String holder) {
        if (holder.length() > 10_000) {
            throw new IllegalArgumentException("a holder's name has at most 10,000 characters, not " + holder.length());
        }
        return new Lock(calls, path, kind, holder, visibleToKazoo, permits);
    }

    /// The same lock, which also excludes kazoo's `Lock`, `ReadLock`, `WriteLock` and `Election`. That takes a
    /// second znode for each contender, and the lock's own znode is not deleted when it is unused.
    ///
    /// @throws UnsupportedOperationException for a semaphore
    public Lock visibleToKazoo() {
        if (kind == LockKind.PERMIT) {
            throw new UnsupportedOperationException("a semaphore cannot share its path with kazoo");
        }
        return new Lock(calls, path, kind, owner, true, permits);
    }

    /// The same lock as a `java.util.concurrent.locks.Lock`, which belongs to a thread and is reentrant.
    public ThreadLock asJavaLock() {
        return new ThreadLock(calls, this, calls.inward(path), kind);
    }

    Lock beside(Lease writing) {
        return new Lock(calls, path, kind, owner, visibleToKazoo, permits, writing.contender);
    }

    /// Waits for the lock without a limit, also through outages and the end of sessions.
    public Lease acquire() throws InterruptedException {
        try {
            return acquire(Long.MAX_VALUE);
        } catch (TimeoutException e) {
            throw new IllegalStateException("292 years have passed", e);
        }
    }

    /// Waits for the lock. With a timeout of zero it waits only for the servers, as {@link #tryAcquire} does.
    /// A free lock is taken even if the timeout is shorter than a request: a connected server gets up to two more
    /// seconds to answer.
    ///
    /// @throws TimeoutException if another has the lock, or no server answers, for this long. Without a
    ///     connection, its cause is a {@link RequestException}.
    public Lease acquire(Duration timeout) throws InterruptedException, TimeoutException {
        try {
            return timeout.compareTo(Duration.ZERO) > 0
                    ? acquire(TimeUnit.NANOSECONDS.convert(timeout))
                    : tryAcquire().orElseThrow(TimeoutException::new);
        } catch (TimeoutException ignored) {
            throw calls.timedOut(path, TimeUnit.MILLISECONDS.convert(timeout));
        }
    }

    private Lease acquire(long nanos) throws InterruptedException, TimeoutException {
        RecipeCalls.checkInterrupt();
        Contender contender = contend(true);
        if (!calls.awaitLock(contender, nanos)) {
            throw new TimeoutException();
        }
        return new Lease(calls, contender);
    }

    Lease acquireUninterruptibly() {
        Contender contender = contend(true);
        try {
            contender.result().join();
        } catch (CompletionException e) {
            throw calls.translated(e.getCause());
        }
        return new Lease(calls, contender);
    }

    /// Waits for the lock without blocking. The future completes on a thread of its own, so its stages may block.
    ///
    /// To give up, call `cancel` or `orTimeout` on this future, not on a later stage. If `cancel` returns false,
    /// the future may have a lease, which you must close.
    public CompletableFuture<Lease> acquireAsync() {
        Contender contender = contend(true);
        CompletableFuture<Lease> future = new CompletableFuture<>();
        Lease lease = new Lease(calls, contender);
        var unusedWithdrawal = future.whenComplete((value, failure) -> {
            if (!lease.equals(value)) {
                calls.runner.run(contender::cancel);
            }
        });
        var unusedDelivery = contender.result().whenComplete((granted, failure) -> {
            if (failure != null) {
                calls.callbacks.run(() -> future.completeExceptionally(calls.translated(failure)));
            } else if (granted) {
                calls.callbacks.run(() -> future.complete(lease));
            }
        });
        return future;
    }

    /// Takes the lock, unless a conflicting contender holds it or waits for it.
    ///
    /// @throws RequestException with `REQUEST_TIMEOUT` once the servers have not answered the coordinator for two
    ///     seconds. Later calls during that outage fail after 50 ms.
    public Optional<Lease> tryAcquire() throws InterruptedException {
        RecipeCalls.checkInterrupt();
        Contender contender = contend(false);
        return calls.awaitUnlessOutage(contender, path) ? Optional.of(new Lease(calls, contender)) : Optional.empty();
    }

    /// The name of the holder, for messages: it may already be outdated. Empty if the lock is free; of several
    /// holders, the first.
    public Optional<String> holder() throws InterruptedException {
        return calls.await(calls.start(recipes -> recipes.queryQueue(path, 1)), path).stream()
                .findFirst();
    }

    private Contender contend(boolean waits) {
        LockSpec spec = new LockSpec(path, kind, owner == null ? ThisProcess.NAME : owner, visibleToKazoo, permits);
        return calls.runner.call(
                recipes -> writer == null ? recipes.contend(spec, waits) : recipes.downgrade(writer, spec));
    }

    /// A class of its own, so that the host name is looked up only if it is needed.
    private static final class ThisProcess {
        static final String NAME = ProcessHandle.current().pid() + "@" + host();

        private static String host() {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException ignored) {
                return "localhost";
            }
        }
    }
}
