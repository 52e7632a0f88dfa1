package io.quorate.client;

import java.util.concurrent.TimeUnit;

/// How long one attempt to connect may take, with TLS, handshake and SASL.
///
/// A holder that leaves a silent server has a third of the session timeout to reach another one. So
/// attempts are short at first: in that time, one begins for each address, and at least four, as a
/// load balancer may pick the silent server again. The limit grows with the time spent on attempts
/// that timed out, so a slow server is reached too.
final class AttemptLimit {
    /// Long enough for the first TLS handshake and Kerberos ticket of a JVM. No lease is at stake.
    private static final long NEW_SESSION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MIN_ATTEMPTS = 4;

    private long lastSuccessNanos;
    private long waitedNanos;
    private int timeouts;

    long forNewSession() {
        return Math.max(NEW_SESSION_NANOS, 2 * waitedNanos);
    }

    /// @param timeoutNanos as granted
    long forReconnect(long timeoutNanos, int addresses) {
        long shareNanos = timeoutNanos / 3 / Math.max(MIN_ATTEMPTS, addresses);
        // On a slow network, anything shorter would fail with healthy servers too.
        long usualNanos = Math.min(2 * lastSuccessNanos, timeoutNanos / 6);
        long grownNanos = timeouts < addresses - 1 ? 0 : Math.min(waitedNanos / 2, timeoutNanos);
        return Math.max(shareNanos, Math.max(usualNanos, grownNanos));
    }

    void onTimeout(long tookNanos) {
        waitedNanos += tookNanos;
        timeouts++;
    }

    void onSuccess(long tookNanos) {
        lastSuccessNanos = tookNanos;
        waitedNanos = 0;
        timeouts = 0;
    }
}
