package io.quorate.harness;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The only way in which tests wait: polls until a condition holds or a timeout expires.
public final class Eventually {
    /// Generous, because builds run on busy machines.
    public static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 200;

    private Eventually() {}

    /// A condition has not become true in time.
    public static final class TimedOut extends AssertionError {
        private TimedOut(String message, @Nullable Throwable last) {
            super(message, last);
        }
    }

    /// Returns a value once it is available. An exception means "not yet"; the last one is reported on timeout.
    @FunctionalInterface
    public interface Poll<T> {
        Optional<T> get() throws Exception;
    }

    /// A condition that may not hold yet. An exception means "not yet".
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /// An assertion that may not pass yet.
    @FunctionalInterface
    public interface Assertion {
        void check() throws Exception;
    }

    public static void holds(String description, Condition condition) {
        holds(description, TIMEOUT, condition);
    }

    public static void holds(String description, Duration timeout, Condition condition) {
        Boolean _ = yields(description, timeout, () -> condition.holds() ? Optional.of(true) : Optional.empty());
    }

    public static void passes(String description, Assertion assertion) {
        Boolean _ = yields(description, TIMEOUT, () -> {
            assertion.check();
            return Optional.of(true);
        });
    }

    /// Checks that a condition holds for the whole duration, and fails as soon as it does not.
    public static void stays(String description, Duration time, Condition condition) {
        long deadline = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - deadline < 0) {
            try {
                if (!condition.holds()) {
                    throw new AssertionError("no longer true: " + description);
                }
            } catch (Exception e) {
                throw new AssertionError("no longer true: " + description + "; " + Failures.brief(e), e);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MAX_PAUSE_MILLIS));
        }
    }

    public static <T> T yields(String description, Poll<T> poll) {
        return yields(description, TIMEOUT, poll);
    }

    public static <T> T yields(String description, Duration timeout, Poll<T> poll) {
        return yields(description, timeout, MAX_PAUSE_MILLIS, poll);
    }

    /// @param maxPauseMillis the limit of the growing pause between attempts
    public static <T> T yields(String description, Duration timeout, long maxPauseMillis, Poll<T> poll) {
        long deadline = System.nanoTime() + timeout.toNanos();
        long pauseMillis = FIRST_PAUSE_MILLIS;
        @Nullable Throwable last = null;
        while (true) {
            try {
                Optional<T> found = poll.get();
                if (found.isPresent()) {
                    return found.get();
                }
                last = null;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for: " + description, e);
            } catch (Exception | AssertionError e) {
                last = e;
            }
            if (System.nanoTime() - deadline > 0) {
                String message = "timed out after " + timeout.toSeconds() + " s waiting for: " + description;
                throw new TimedOut(last == null ? message : message + "; last: " + Failures.brief(last), last);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
            pauseMillis = Math.min(pauseMillis + pauseMillis / 4, maxPauseMillis);
        }
    }
}
