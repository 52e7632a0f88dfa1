package io.quorate.client;

import io.quorate.model.Acl;
import io.quorate.protocol.client.Request;
import io.quorate.recipe.LockKind;
import io.quorate.recipe.Recipes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Locks, elections, a service registry and plain znodes on ZooKeeper or Quorate. The znodes of the recipes are those
/// of Apache Curator, so applications of both kinds exclude and see each other.
///
/// ```java
/// try (Coordinator c = Coordinator.connect("zk1:2181,zk2:2181/app");
///         Lease lease = c.lock("/locks/report").acquire(Duration.ofSeconds(5))) {
///     lease.onLost(report::stop);
///     lease.guard().set("/report", ZnodeValue.of(report.compute()));
/// }
/// ```
///
/// A coordinator outlives its sessions. When one ends, its leases are lost; waiters queue again, registrations come
/// back, and views continue. Use one coordinator for a process; it and all that it returns are thread-safe.
///
/// If it was given the address of a member, and `reconfig` changes the members, it also connects to the others.
///
/// If an `Error`, such as a full heap, interrupts one of its own steps, the coordinator closes: leases are lost,
/// calls fail, and the {@link #status} is `CLOSED`.
///
/// Paths are relative to the chroot. Missing parents are created, the chroot too. An invalid path causes an
/// `IllegalArgumentException`, an error of the servers a {@link RequestException}, and a call that needs the servers
/// after {@link #close} an `IllegalStateException`.
public final class Coordinator implements AutoCloseable {
    private final RecipeCalls calls;

    private Coordinator(RecipeCalls calls) {
        this.calls = calls;
    }

    /// Connects with a session timeout of 30 seconds.
    ///
    /// @param servers such as `zk1:2181,zk2:2181/app`
    /// @throws RequestException if no server answers within 30 seconds
    public static Coordinator connect(String servers) throws InterruptedException {
        return builder(servers).connect();
    }

    /// For a coordinator with other settings.
    public static Builder builder(String servers) {
        return builder(ClientSettings.of(ConnectString.parse(servers)));
    }

    /// For a coordinator with TLS or SASL. It never uses a read-only server.
    public static Builder builder(ClientSettings settings) {
        return new Builder(settings);
    }

    /// An exclusive lock, as Curator's `InterProcessMutex`.
    public Lock lock(String path) {
        return new Lock(calls, below(path), LockKind.MUTEX);
    }

    /// A lock that many can share, as Curator's `InterProcessReadWriteLock`.
    public ReadWriteLock readWriteLock(String path) {
        return new ReadWriteLock(
                new Lock(calls, below(path), LockKind.READ), new Lock(calls, below(path), LockKind.WRITE));
    }

    /// A lock that up to `permits` leases hold at once. All processes must give the same number. It cannot share a
    /// path with Curator's or kazoo's semaphore.
    ///
    /// @throws IllegalArgumentException unless `permits` is between 1 and 10,000
    public Lock semaphore(String path, int permits) {
        // A waiter watches one znode for each permit.
        if (permits < 1 || permits > 10_000) {
            throw new IllegalArgumentException("a semaphore has 1 to 10,000 permits, not " + permits);
        }
        return new Lock(calls, below(path), LockKind.PERMIT, null, false, permits);
    }

    /// An election, as Curator's `LeaderLatch`.
    public Election election(String path) {
        return new Election(calls, below(path));
    }

    /// A lock that outlasts its holder's session, as ShedLock's `ZookeeperCuratorLockProvider`.
    public TimedLock timedLock(String path) {
        return new TimedLock(calls, below(path));
    }

    /// A registry, as Curator's `ServiceDiscovery` with this base path.
    public Registry registry(String path) {
        return new Registry(calls, calls.outward(path));
    }

    /// Reads and writes that need no lease.
    public Znodes znodes() {
        return new Znodes(calls);
    }

    /// Follows the data of one znode; the value is empty while there is no such znode. Needs
    /// ZooKeeper 3.6 or later.
    ///
    /// @throws RequestException if the znode may not be read, or if no server answers within the
    ///     request timeout
    public View<Optional<ZnodeValue>> watch(String path) throws InterruptedException {
        return View.ofZnode(calls, path);
    }

    /// Follows a znode and all below it, by their paths; the map is empty while there is no such
    /// znode. Needs ZooKeeper 3.6 or later.
    ///
    /// The changes of a multi appear together, unless the view is stale. Znodes below
    /// `path` that may not be read are left out. The view is stale while the subtree has more than
    /// 100,000 znodes or 64 MiB.
    ///
    /// @throws RequestException if the subtree is that large already, if `path` may not be read, or
    ///     if it is not read within the request timeout
    public View<SortedMap<String, ZnodeValue>> watchTree(String path) throws InterruptedException {
        return View.ofTree(calls, path);
    }

    private String below(String path) {
        if (path.equals("/")) {
            throw new IllegalArgumentException("/ cannot be a lock or an election; name a znode below it");
        }
        return calls.outward(path);
    }

    /// The state of the connection and the last failure. This asks no server and never blocks.
    public ConnectionStatus status() {
        return calls.runner.status.published.get();
    }

    /// Calls `listener` with the current status, and again when it changes, up to `CLOSED`. The
    /// calls are made on another thread, one at a time. A slow listener skips changes, but always
    /// gets the last one.
    public void onStatusChange(Consumer<? super ConnectionStatus> listener) {
        Objects.requireNonNull(listener, "listener");
        calls.runner.status.published.subscribe(calls.callbacks, listener, (last, now) -> listener.accept(now));
    }

    /// Removes a listener of {@link #onStatusChange}, as {@link View#removeListener} does.
    public boolean removeListener(Consumer<?> listener) {
        return calls.runner.status.published.unsubscribe(listener);
    }

    /// The id of the current session, for logs and for the faults of the test kit. It is 0 while a new session is
    /// being opened.
    public long sessionId() {
        Session session = calls.runner.session();
        return session.state().isFinal() ? 0 : session.id().value();
    }

    /// The timeout that the servers have granted; while a session is being opened, the requested
    /// one.
    public Duration sessionTimeout() {
        return Duration.ofMillis(calls.runner.session().timeoutMillis());
    }

    /// The current figures of its locks, semaphores and elections. This asks no server.
    public LeaseMetrics leaseMetrics() {
        return calls.runner.call(LeaseMetrics::new);
    }

    /// Ends the session, and with it all leases, registrations and views.
    ///
    /// Leases that are still open are lost. Before others can have their locks, this waits until the holders have
    /// closed them and their callbacks have returned, for at most a sixth of the session timeout. So close your own
    /// leases first. Without a connection, locks and registrations remain until the session expires.
    @Override
    public void close() {
        CompletableFuture<Void> left = calls.runner.call(Recipes::close);
        CompletableFuture<Void> stopped = CompletableFuture.allOf(left, calls.callbacks.close());
        long endNanos = System.nanoTime() + calls.runner.call(Recipes::marginNanos);
        // An interrupt must neither cut the holders' time short, nor leave the locks to the session timeout.
        boolean interrupted = false;
        while (!stopped.isDone() && endNanos - System.nanoTime() > 0) {
            try {
                calls.isDoneWithin(stopped, () -> {}, endNanos - System.nanoTime());
            } catch (InterruptedException ignored) {
                interrupted = true;
            }
        }
        calls.runner.stop();
        interrupted |= Thread.interrupted();
        calls.runner.session().close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// The settings of a coordinator. Not thread-safe.
    public static final class Builder {
        private final List<Request.Auth> credentials = new ArrayList<>();
        private ClientSettings settings;
        private List<Acl> acl = Acl.OPEN;
        /// 0 for the request timeout.
        private long connectTimeoutMillis;

        private boolean logging = true;
        private boolean waitsForFirstConnection = true;

        private Builder(ClientSettings settings) {
            this.settings = settings;
        }

        /// How long the locks and registrations of a dead process remain. The servers limit it, by default to
        /// between 4 and 40 seconds.
        public Builder sessionTimeout(Duration timeout) {
            settings = settings.withSessionTimeout(
                    Duration.ofMillis(Math.min(positiveMillis(timeout), Integer.MAX_VALUE)));
            return this;
        }

        /// How long a call waits for the servers before it fails with `REQUEST_TIMEOUT`; by default 30 seconds. It does
        /// not limit the wait for a lock.
        public Builder requestTimeout(Duration timeout) {
            settings = settings.withRequestTimeout(
                    Duration.ofMillis(Math.min(positiveMillis(timeout), Integer.MAX_VALUE)));
            return this;
        }

        /// How long {@link #connect} waits; by default the request timeout.
        public Builder connectTimeout(Duration timeout) {
            connectTimeoutMillis = positiveMillis(timeout);
            return this;
        }

        /// Adds an identity to each session, such as `user:password` in the scheme `digest`.
        public Builder auth(String scheme, byte[] secret) {
            credentials.add(new Request.Auth(0, Objects.requireNonNull(scheme, "scheme"), secret.clone()));
            return this;
        }

        /// The ACL of all znodes that the coordinator creates; by default they are open. It must allow this
        /// coordinator to read, create and delete.
        public Builder acl(List<Acl> entries) {
            if (entries.isEmpty()) {
                throw new IllegalArgumentException("an ACL needs at least one entry");
            }
            acl = List.copyOf(entries);
            return this;
        }

        /// Whether connections, failures and lost leases are logged to the `System.Logger`
        /// `io.quorate.client`. By default they are.
        public Builder logging(boolean enabled) {
            logging = enabled;
            return this;
        }

        /// With false, an application can {@link #start} without servers. If none has accepted the coordinator within
        /// its first two seconds, new views and registrations return at once until one does. Such a view is
        /// empty and stale. Both catch up in the background.
        public Builder waitForFirstConnection(boolean waits) {
            waitsForFirstConnection = waits;
            return this;
        }

        /// Returns at once, and connects in the background for as long as it takes. Until then,
        /// calls wait as in any outage, and {@link Coordinator#status} says why.
        public Coordinator start() {
            RecipeRunner runner = new RecipeRunner(settings, credentials, acl, new CoordinatorLog(logging));
            runner.start();
            return new Coordinator(new RecipeCalls(runner, settings, waitsForFirstConnection));
        }

        /// Waits for the first session.
        ///
        /// @throws RequestException if no server answers in time, or if the credentials are
        ///     rejected or missing
        public Coordinator connect() throws InterruptedException {
            Coordinator coordinator = start();
            try {
                coordinator.calls.runner.awaitFirstSession(
                        connectTimeoutMillis > 0 ? connectTimeoutMillis : settings.requestTimeoutMillis());
                return coordinator;
            } catch (InterruptedException | RuntimeException e) {
                coordinator.close();
                throw e;
            }
        }

        private static long positiveMillis(Duration timeout) {
            long millis = TimeUnit.MILLISECONDS.convert(timeout);
            if (millis <= 0) {
                throw new IllegalArgumentException("a timeout must be at least 1 ms, not " + timeout);
            }
            return millis;
        }
    }
}
