package io.quorate.client;

import io.quorate.recipe.Contender;
import io.quorate.recipe.HolderQuery;
import io.quorate.recipe.LockKind;
import io.quorate.recipe.LockSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A lock across processes. Waiters get it in the order of their arrival, and a release wakes only the next.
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

    Lock(RecipeCalls calls, String path, LockKind kind) {
        this(calls, path, kind, null, false);
    }

    private Lock(RecipeCalls calls, String path, LockKind kind, @Nullable String owner, boolean visibleToKazoo) {
        this.calls = calls;
        this.path = path;
        this.kind = kind;
        this.owner = owner;
        this.visibleToKazoo = visibleToKazoo;
    }

    /// The same lock, with this text as its {@link #holder} instead of `pid@host`.
    ///
    /// @throws IllegalArgumentException if the text has more than 10,000 characters
    public Lock as(String holder) {
        if (holder.length() > 10_000) {
            throw new IllegalArgumentException("a holder's name has at most 10,000 characters, not " + holder.length());
        }
        return new Lock(calls, path, kind, holder, visibleToKazoo);
    }

    /// The same lock, which also excludes kazoo's `Lock`, `ReadLock`, `WriteLock` and `Election`. That takes a
    /// second znode for each contender, and the lock's own znode is not deleted when it is unused.
    public Lock visibleToKazoo() {
        return new Lock(calls, path, kind, owner, true);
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
        Contender contender = contend(true);
        calls.await(contender, nanos);
        return new Lease(calls, contender);
    }

    /// Takes the lock, unless a conflicting contender holds it or waits for it.
    ///
    /// @throws RequestException if no server answers within the request timeout
    public Optional<Lease> tryAcquire() throws InterruptedException {
        Contender contender = contend(false);
        if (calls.await(contender, path)) {
            return Optional.of(new Lease(calls, contender));
        }
        calls.awaitRemoval(contender::leave);
        return Optional.empty();
    }

    /// The name of the holder, for messages: it may already be outdated. Empty if the lock is free; of several
    /// holders, the first.
    public Optional<String> holder() throws InterruptedException {
        HolderQuery query = calls.start(recipes -> recipes.queryHolder(path));
        return calls.await(query, path);
    }

    private Contender contend(boolean waits) throws InterruptedException {
        LockSpec spec = new LockSpec(path, kind, owner == null ? ThisProcess.NAME : owner, visibleToKazoo);
        return calls.start(recipes -> recipes.contend(spec, waits));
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
