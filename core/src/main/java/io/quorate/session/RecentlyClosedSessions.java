package io.quorate.session;

import io.quorate.model.SessionId;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// The most recently closed sessions. A learner that has not yet seen the close may still forward requests of
/// such a session. These must not be mistaken for requests of a local session of that learner.
public final class RecentlyClosedSessions {
    /// Far more sessions than can close while a commit travels to the learners.
    static final int MAX_SIZE = 1 << 16;

    private final SequencedSet<SessionId> closed = new LinkedHashSet<>();

    public void add(SessionId session) {
        closed.add(session);
        if (closed.size() > MAX_SIZE) {
            closed.removeFirst();
        }
    }

    public boolean contains(SessionId session) {
        return closed.contains(session);
    }
}
