package io.quorate.session;

import io.quorate.model.SessionId;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/// The most recently closed sessions. A learner that has not yet seen the close may still forward requests of
/// such a session. These must not be mistaken for requests of a local session of that learner.
public final class RecentlyClosedSessions {
    /// Far more sessions than can close while a commit travels to the learners.
    static final int MAX_SIZE = 1 << 16;

    private final Set<SessionId> closed = new LinkedHashSet<>();

    public void add(SessionId session) {
        closed.add(session);
        if (closed.size() > MAX_SIZE) {
            Iterator<SessionId> oldest = closed.iterator();
            oldest.next();
            oldest.remove();
        }
    }

    public boolean contains(SessionId session) {
        return closed.contains(session);
    }
}
