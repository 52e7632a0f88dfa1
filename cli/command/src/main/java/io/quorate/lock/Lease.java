package io.quorate.lock;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;

/// Since when the ensemble has not confirmed that a lock is held. The session expires, and others get the lock, a
/// session timeout after the ensemble has heard from this client, so the time counts from the sending of a request.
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

    /// Whether the session has ended, or somebody has deleted the znodes.
    boolean isLost() {
        return lost;
    }

    long unconfirmedNanos() {
        return System.nanoTime() - confirmedNanos;
    }
}
