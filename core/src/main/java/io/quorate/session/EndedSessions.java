package io.quorate.session;

import io.quorate.model.SessionId;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/// The most recently closed sessions. A learner that has not yet seen the close may still forward requests of
/// such a session. These must not be mistaken for requests of a local session of that learner.
public final class EndedSessions {
    /// Far more sessions than can close while a commit travels to the learners.
    static final int MOST = 1 << 16;

    private final Set<SessionId> ended = new LinkedHashSet<>();

    public void add(SessionId session) {
        ended.add(session);
        if (ended.size() > MOST) {
            Iterator<SessionId> oldest = ended.iterator();
            oldest.next();
            oldest.remove();
        }
    }

    public boolean contains(SessionId session) {
        return ended.contains(session);
    }
}
