package io.quorate.lock;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;

/// Tracks the time since the ensemble last confirmed that the lock is held. The session expires one session
/// timeout after the ensemble last received a request, so the time is measured from when the request was sent.
final class Lease {
    private final ZnodeLock lock;

    private volatile long confirmedNanos;
    private volatile boolean lost;

    Lease(ZnodeLock lock) {
        this.lock = lock;
        this.confirmedNanos = lock.acquiredNanos();
    }

    /// Asks for a confirmation and does not wait for it.
    void renew() {
        long asked = System.nanoTime();
        var unused = lock.confirm().whenComplete((held, failure) -> {
            if (failure == null && held) {
                confirmedNanos = asked;
            } else if (failure == null || expired(failure)) {
                lost = true;
            }
        });
    }

    private static boolean expired(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return cause instanceof RequestException e && e.is(Failure.SESSION_EXPIRED);
    }

    /// Whether the session has ended or the lock's znodes were deleted.
    boolean isLost() {
        return lost;
    }

    long unconfirmedNanos() {
        return System.nanoTime() - confirmedNanos;
    }
}
