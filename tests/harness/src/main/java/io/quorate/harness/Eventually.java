package io.quorate.harness;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The only way in which tests wait: polls until a condition holds or a timeout expires.
public final class Eventually {
    /// Generous, because builds run on busy machines.
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 200;

    private Eventually() {}

    /// Returns a value once it is available. An exception means "not yet"; the last one is reported on timeout.
    @FunctionalInterface
    public interface Look<T> {
        Optional<T> at() throws Exception;
    }

    /// A condition that may not hold yet. An exception means "not yet".
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /// An assertion that may not pass yet.
    @FunctionalInterface
    public interface Claim {
        void check() throws Exception;
    }

    public static void holds(String what, Condition condition) {
        holds(what, PATIENCE, condition);
    }

    public static void holds(String what, Duration patience, Condition condition) {
        Boolean _ = yields(what, patience, () -> condition.holds() ? Optional.of(true) : Optional.empty());
    }

    public static void passes(String what, Claim claim) {
        Boolean _ = yields(what, PATIENCE, () -> {
            claim.check();
            return Optional.of(true);
        });
    }

    /// Checks that a condition holds for the whole duration, and fails as soon as it does not.
    public static void stays(String what, Duration time, Condition condition) {
        long deadline = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - deadline < 0) {
            try {
                if (!condition.holds()) {
                    throw new AssertionError("no longer true: " + what);
                }
            } catch (Exception e) {
                throw new AssertionError("no longer true: " + what, e);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LONGEST_PAUSE_MILLIS));
        }
    }

    public static <T> T yields(String what, Look<T> look) {
        return yields(what, PATIENCE, look);
    }

    public static <T> T yields(String what, Duration patience, Look<T> look) {
        return yields(what, patience, LONGEST_PAUSE_MILLIS, look);
    }

    /// @param maxPauseMillis the limit of the growing pause between attempts
    public static <T> T yields(String what, Duration patience, long maxPauseMillis, Look<T> look) {
        long deadline = System.nanoTime() + patience.toNanos();
        long pauseMillis = FIRST_PAUSE_MILLIS;
        @Nullable Throwable last = null;
        while (true) {
            try {
                Optional<T> found = look.at();
                if (found.isPresent()) {
                    return found.get();
                }
                last = null;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for: " + what, e);
            } catch (Exception | AssertionError e) {
                last = e;
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("timed out after " + patience.toSeconds() + " s waiting for: " + what, last);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
            pauseMillis = Math.min(pauseMillis * 2, maxPauseMillis);
        }
    }
}
