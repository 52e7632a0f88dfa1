package io.quorate.runtime.failover;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Waits for state that other threads publish. It polls, so that publishing costs those threads nothing.
final class Waiting {
    private static final long POLL_MILLIS = 1;

    private Waiting() {}

    /// @param deadlineNanos in `System.nanoTime`
    /// @return whether the condition became true in time
    static boolean until(long deadlineNanos, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return true;
    }
}
