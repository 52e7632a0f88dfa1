package io.quorate.shedlock;

import io.quorate.client.ConnectionStatus;
import io.quorate.client.Coordinator;
import io.quorate.client.RequestException;
import io.quorate.client.TimedLock;
import io.quorate.client.ZnodePath;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/// Keeps ShedLock's locks in Quorate or ZooKeeper. A lock lasts for `lockAtMostFor` also if its
/// holder loses its session. This provider and `ZookeeperCuratorLockProvider` exclude each other on
/// the same path. Thread-safe.
///
/// If the servers do not answer within the timeout, `lock` and `extend` throw a `LockException`, and
/// `unlock` continues in the background. After that, `lock` fails at once until the outage ends.
public final class QuorateLockProvider implements ExtensibleLockProvider {
    private static final Duration TOLERATED_DELAY = Duration.ofMillis(500);
    private static final long NO_OUTAGE = -1;

    private final Coordinator coordinator;
    private final String prefix;
    private final Duration timeout;

    /// The number of disconnects when a call last timed out, which identifies that outage.
    private volatile long outage = NO_OUTAGE;

    /// With locks below `/shedlock`, and a timeout of 5 seconds.
    public QuorateLockProvider(Coordinator coordinator) {
        this(coordinator, "/shedlock", Duration.ofSeconds(5));
    }

    /// @param path the parent of the locks
    /// @param timeout how long a call waits for the servers
    public QuorateLockProvider(Coordinator coordinator, String path, Duration timeout) {
        ZnodePath.check(path);
        if (timeout.toMillis() <= 0) {
            throw new IllegalArgumentException("a timeout must be at least 1 ms, not " + timeout);
        }
        this.coordinator = Objects.requireNonNull(coordinator, "coordinator");
        this.prefix = path.equals("/") ? path : path + "/";
        this.timeout = timeout;
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration wanted) {
        try {
            Optional<SimpleLock> lock = acquire(wanted);
            outage = NO_OUTAGE;
            return lock;
        } catch (InterruptedException | TimeoutException | RequestException e) {
            throw failure("acquire", wanted, e);
        }
    }

    private Optional<SimpleLock> acquire(LockConfiguration wanted) throws InterruptedException, TimeoutException {
        Instant begin = ClockProvider.now();
        Optional<TimedLock.Hold> acquired = coordinator
                .timedLock(prefix + wanted.getName())
                .tryAcquire(begin, wanted.getLockAtMostUntil(), currentTimeout());
        if (acquired.isEmpty()) {
            return Optional.empty();
        }
        TimedLock.Hold hold = acquired.get();
        Duration delay = Duration.between(begin, ClockProvider.now());
        if (delay.compareTo(TOLERATED_DELAY) <= 0) {
            return Optional.of(new HeldLock(hold, wanted, wanted.getLockAtMostUntil()));
        }
        // The wait has used up a part of lockAtMostFor, or all. Add it, and what this request may take.
        Instant until = wanted.getLockAtMostUntil().plus(delay).plus(timeout);
        try {
            return hold.extend(until, timeout) ? Optional.of(new HeldLock(hold, wanted, until)) : Optional.empty();
        } catch (InterruptedException | TimeoutException e) {
            hold.release(begin, Duration.ZERO);
            throw e;
        }
    }

    /// Spring runs all jobs on one thread by default, so only the first call of an outage waits.
    private Duration currentTimeout() {
        ConnectionStatus status = coordinator.status();
        return !status.isConnected() && status.disconnects() == outage ? Duration.ZERO : timeout;
    }

    private LockException failure(String action, LockConfiguration lock, Exception cause) {
        String reason = cause.getMessage();
        if (cause instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            reason = "the thread was interrupted";
        } else if (cause instanceof TimeoutException) {
            ConnectionStatus status = coordinator.status();
            outage = status.disconnects();
            reason = status.lastFailure()
                    .filter(ignored -> !status.isConnected())
                    .map(RequestException::getMessage)
                    .orElse("no reply within " + timeout.toMillis() + " ms");
        }
        return new LockException("Cannot " + action + " the lock " + prefix + lock.getName() + ": " + reason, cause);
    }

    private final class HeldLock extends AbstractSimpleLock {
        private final TimedLock.Hold hold;
        private final Instant until;

        HeldLock(TimedLock.Hold hold, LockConfiguration configuration, Instant until) {
            super(configuration);
            this.hold = hold;
            this.until = until;
        }

        @Override
        protected void doUnlock() {
            try {
                hold.release(lockConfiguration.getUnlockTime(), currentTimeout());
            } catch (RequestException | IllegalStateException e) {
                throw failure("release", lockConfiguration, e);
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration next) {
            try {
                // With the whole timeout: KeepAliveLockProvider gives up after one failure.
                return until.isAfter(ClockProvider.now()) && hold.extend(next.getLockAtMostUntil(), timeout)
                        ? Optional.of(new HeldLock(hold, next, next.getLockAtMostUntil()))
                        : Optional.empty();
            } catch (InterruptedException | TimeoutException | RequestException e) {
                throw failure("extend", next, e);
            }
        }
    }
}
