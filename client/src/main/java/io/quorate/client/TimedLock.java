package io.quorate.client;

import io.quorate.recipe.TimedLockChange;
import io.quorate.recipe.TimedLockChange.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A lock that lasts until a time of day, whatever happens to its holder's session or process. It
/// suits work that cannot be stopped when a {@link Lease} is lost. The clocks of all contenders must
/// agree.
///
/// Its znode is that of ShedLock's provider for ZooKeeper, so the two exclude each other. The znode
/// is never deleted. Each `timeout` limits the wait for the servers, not for the lock.
public final class TimedLock {
    private final RecipeCalls calls;
    private final String path;

    TimedLock(RecipeCalls calls, String path) {
        this.calls = calls;
        this.path = path;
    }

    /// Takes the lock until `until`, if it has been free since `now`. If this call takes the lock
    /// after it has thrown an exception, the coordinator releases it.
    public Optional<Hold> tryAcquire(Instant now, Instant until, Duration timeout)
            throws InterruptedException, TimeoutException {
        Hold hold = new Hold(now);
        TimedLockChange acquire = hold.start(Kind.ACQUIRE, until);
        try {
            return await(acquire, timeout) ? Optional.of(hold) : Optional.empty();
        } catch (InterruptedException | TimeoutException e) {
            if (calls.runner.call(ignored -> acquire.mayHaveWritten())) {
                hold.start(Kind.RELEASE, now);
            }
            throw e;
        }
    }

    private boolean await(TimedLockChange change, Duration timeout) throws InterruptedException, TimeoutException {
        return calls.await(change.result(), change::cancel, TimeUnit.NANOSECONDS.convert(timeout));
    }

    /// One acquisition of the lock. It never changes the lock of a later holder.
    public final class Hold {
        private final String id = UUID.randomUUID().toString();
        private final Instant since;

        private Hold(Instant since) {
            this.since = since;
        }

        /// Moves the end of the lock. After an exception, either end may apply.
        ///
        /// @return false if it was released, or if another contender has had the lock meanwhile
        public boolean extend(Instant until, Duration timeout) throws InterruptedException, TimeoutException {
            return await(start(Kind.EXTEND, until), timeout);
        }

        /// Makes the lock free from the time `from`, also in an interrupted thread. After the
        /// timeout this returns, and the coordinator keeps trying until it is closed.
        public void release(Instant from, Duration timeout) {
            boolean interrupted = Thread.interrupted();
            try {
                calls.await(start(Kind.RELEASE, from).result(), () -> {}, TimeUnit.NANOSECONDS.convert(timeout));
            } catch (InterruptedException ignored) {
                interrupted = true;
            } catch (TimeoutException ignored) {
                // The release continues without this thread.
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        private TimedLockChange start(Kind kind, Instant until) {
            return calls.runner.call(
                    recipes -> recipes.changeTimedLock(kind, path, id, this::hasPassed, until.toString()));
        }

        private boolean hasPassed(String time) {
            try {
                return !Instant.parse(time).isAfter(since);
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException(e);
            }
        }
    }
}
