package io.quorate.session;

import io.quorate.model.Invariant;
import io.quorate.model.SessionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/// Tracks the expiry of sessions on the leader.
///
/// Expiry times are rounded up to the next tick, so sessions expire in buckets, between `timeout` and `timeout`
/// plus one tick after the last touch. Times are milliseconds of a monotonic clock, which must be the same in
/// every call. Sessions in one bucket expire in the order in which they entered it.
public final class SessionTracker {
    /// The owner of a session that is not tracked or has no owner yet.
    public static final long NO_OWNER = Long.MIN_VALUE;

    /// Returned by {@link #nextExpiryMillis} if no session can expire.
    public static final long NEVER = Long.MAX_VALUE;

    /// Each expiry costs a txn and closes a connection, so a larger batch would delay live clients.
    static final int MAX_EXPIRY_BATCH = 100;

    private static final class TrackedSession {
        private long bucket = NEVER;
        private long owner = NO_OWNER;
        private boolean closing;
    }

    private final long tickMillis;
    private final Map<SessionId, TrackedSession> sessions = new LinkedHashMap<>();
    private final TreeMap<Long, Set<SessionId>> buckets = new TreeMap<>();

    private final ObjLongConsumer<SessionId> onTouched;

    public SessionTracker(int tickMillis) {
        this(tickMillis, (session, expiryMillis) -> {});
    }

    /// @param onTouched called with the expiry time after a touch, unless the touch has led to the same time as the
    /// last
    public SessionTracker(int tickMillis, ObjLongConsumer<SessionId> onTouched) {
        this.onTouched = onTouched;
        Invariant.check(tickMillis > 0, "tickTime must be positive: %s ms", tickMillis);
        this.tickMillis = tickMillis;
    }

    /// Starts tracking a session. If it is already tracked, this has the effect of {@link #touch}.
    public void add(SessionId session, int timeoutMillis, long nowMillis) {
        sessions.computeIfAbsent(session, ignored -> new TrackedSession());
        touch(session, timeoutMillis, nowMillis);
    }

    /// Restarts the timeout of a session. A shorter timeout never makes the session expire earlier than before: its
    /// client may not have got the reply that shortened the timeout, and then still counts on the former one.
    ///
    /// @return whether the session is alive; a closing or unknown session is not changed
    public boolean touch(SessionId session, int timeoutMillis, long nowMillis) {
        TrackedSession tracked = sessions.get(session);
        if (tracked == null || tracked.closing) {
            return false;
        }
        long expiryMillis = nowMillis + timeoutMillis;
        if (expiryMillis >= tracked.bucket || tracked.bucket == NEVER) {
            enterBucket(session, tracked, bucketOf(expiryMillis));
            onTouched.accept(session, tracked.bucket);
        } else if (expiryMillis < tracked.bucket - tickMillis) {
            onTouched.accept(session, tracked.bucket);
        }
        return true;
    }

    /// Sets the expiry time of a live session without rounding, which would add up over many leaders.
    public void setExpiry(SessionId session, long expiryMillis) {
        TrackedSession tracked = sessions.get(session);
        if (tracked != null && !tracked.closing) {
            enterBucket(session, tracked, expiryMillis);
        }
    }

    private void enterBucket(SessionId session, TrackedSession tracked, long bucket) {
        leaveBucket(session, tracked);
        tracked.bucket = bucket;
        buckets.computeIfAbsent(bucket, ignored -> new LinkedHashSet<>()).add(session);
    }

    private long bucketOf(long instantMillis) {
        return (Math.floorDiv(instantMillis, tickMillis) + 1) * tickMillis;
    }

    private void leaveBucket(SessionId session, TrackedSession tracked) {
        Set<SessionId> bucket = buckets.get(tracked.bucket);
        if (bucket != null) {
            bucket.remove(session);
            if (bucket.isEmpty()) {
                buckets.remove(tracked.bucket);
            }
        }
        tracked.bucket = NEVER;
    }

    public boolean isTracked(SessionId session) {
        return sessions.containsKey(session);
    }

    /// Whether the session is tracked and not closing.
    public boolean isAlive(SessionId session) {
        TrackedSession tracked = sessions.get(session);
        return tracked != null && !tracked.closing;
    }

    /// Marks a session whose closeSession txn is in flight. It can no longer be touched or expire.
    public void setClosing(SessionId session) {
        TrackedSession tracked = sessions.get(session);
        if (tracked != null) {
            tracked.closing = true;
            leaveBucket(session, tracked);
        }
    }

    /// Stops tracking a closed session.
    public void remove(SessionId session) {
        TrackedSession tracked = sessions.remove(session);
        if (tracked != null) {
            leaveBucket(session, tracked);
        }
    }

    /// The server to which the session's client is connected, as set by {@link #setOwner}, or {@link
    /// #NO_OWNER}.
    public long owner(SessionId session) {
        TrackedSession tracked = sessions.get(session);
        return tracked == null ? NO_OWNER : tracked.owner;
    }

    /// Does nothing for a session that is not tracked.
    public void setOwner(SessionId session, long owner) {
        TrackedSession tracked = sessions.get(session);
        if (tracked != null) {
            tracked.owner = owner;
        }
    }

    /// Returns the expired sessions, oldest bucket first, and marks them as closing. Returns at most {@link
    /// #MAX_EXPIRY_BATCH}; the rest are due immediately, but survive if they are touched before the next call.
    public List<SessionId> expire(long nowMillis) {
        List<SessionId> expired = new ArrayList<>();
        while (!buckets.isEmpty() && buckets.firstKey() <= nowMillis && expired.size() < MAX_EXPIRY_BATCH) {
            SessionId session = buckets.firstEntry().getValue().iterator().next();
            setClosing(session);
            expired.add(session);
        }
        return expired;
    }

    /// The time at which the next session expires unless it is touched.
    public long nextExpiryMillis() {
        return buckets.isEmpty() ? NEVER : buckets.firstKey();
    }

    /// The sessions by expiry time, assuming that none is touched.
    public SortedMap<Long, List<SessionId>> expiries() {
        SortedMap<Long, List<SessionId>> expiries = new TreeMap<>();
        buckets.forEach((millis, bucket) -> expiries.put(millis, List.copyOf(bucket)));
        return expiries;
    }
}
