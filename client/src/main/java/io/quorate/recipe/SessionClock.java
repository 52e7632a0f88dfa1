package io.quorate.recipe;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/// Computes until when the session cannot have expired.
///
/// The leader expires a session one timeout after it has learned of the last request. It learns of a handshake at
/// once, but of other requests only when it pings their follower, every half tick. So a request counts when a write
/// is committed that was sent a ping interval after its reply. Times are taken before a request is sent, so neither
/// a slow reply nor a pause of this process extends a lease.
final class SessionClock {
    /// Half of the longest `tickTime` that this class allows for.
    private static final long MAX_PING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Contact(long sentNanos, long answeredNanos) {}

    /// Answered requests that the leader may not know of yet, oldest first.
    private final Deque<Contact> recent = new ArrayDeque<>();

    private long timeoutNanos;
    private long reportedNanos;
    private long validUntilNanos;

    SessionClock(long nowNanos) {
        reportedNanos = nowNanos;
        validUntilNanos = nowNanos;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    long heartbeatNanos() {
        return timeoutNanos / 12;
    }

    /// The time between the end of a lease and the earliest expiry, in which its holder can stop.
    long marginNanos() {
        return timeoutNanos / 6;
    }

    void onHandshake(long sentNanos, int timeoutMillis) {
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        reportedNanos = sentNanos;
        // The former server may never have reported them.
        recent.clear();
    }

    void onContact(long sentNanos, long answeredNanos) {
        recent.add(new Contact(sentNanos, answeredNanos));
        dropReported(answeredNanos);
    }

    /// The end of leases that a write sent now proves, once it is committed.
    long provableAt(long nowNanos) {
        dropReported(nowNanos);
        return reportedNanos + timeoutNanos - marginNanos();
    }

    private void dropReported(long nowNanos) {
        // By default, servers grant no timeout below two ticks.
        long pingIntervalNanos = Math.min(timeoutNanos / 4, MAX_PING_INTERVAL_NANOS);
        while (!recent.isEmpty() && nowNanos - recent.getFirst().answeredNanos() >= pingIntervalNanos) {
            long sentNanos = recent.removeFirst().sentNanos();
            if (sentNanos - reportedNanos > 0) {
                reportedNanos = sentNanos;
            }
        }
    }

    void onCommitted(long provenNanos) {
        if (provenNanos - validUntilNanos > 0) {
            validUntilNanos = provenNanos;
        }
    }

    /// Zero or less if leases have ended.
    long remainingNanos(long nowNanos) {
        return validUntilNanos - nowNanos;
    }

    /// Whether a new lease would last long enough to be renewed. After a pause, that takes up to one heartbeat until
    /// the next request, and four more until a write can prove that the leader knows of it.
    boolean allowsLease(long nowNanos) {
        return remainingNanos(nowNanos) >= 5 * heartbeatNanos();
    }
}
