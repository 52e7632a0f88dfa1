package io.quorate.console;

import io.quorate.admin.Fields;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Lets one request at a time hold a subtree in memory, so that {@link SubtreeBudget} bounds all of them together.
final class SubtreeLock {
    private static final int TIMEOUT_SECONDS = 30;

    private final Semaphore free = new Semaphore(1, true);

    /// Waits for the request before. The caller calls {@link #release} once.
    void acquire() throws InterruptedException, HttpErrorException {
        if (!free.tryAcquire(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new HttpErrorException(
                    503,
                    "BUSY",
                    "The console is busy with another import, export, copy or deletion. Try again later.",
                    new Fields());
        }
    }

    void release() {
        free.release();
    }
}
