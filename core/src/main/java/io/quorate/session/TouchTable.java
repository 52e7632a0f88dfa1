package io.quorate.session;

import io.quorate.model.SessionId;
import java.util.LinkedHashMap;
import java.util.Map;

/// The sessions that were active on a learner since its last report to the leader, with their latest timeouts.
/// Holds at most one entry per session connected to this server.
public final class TouchTable {
    private Map<SessionId, Integer> touched = new LinkedHashMap<>();

    public void touch(SessionId session, int timeoutMillis) {
        // Most requests repeat an entry, and the comparison saves boxing its timeout.
        Integer known = touched.get(session);
        if (known == null || known != timeoutMillis) {
            touched.put(session, timeoutMillis);
        }
    }

    /// Removes and returns all entries, in the order of each session's first touch. The caller owns the map.
    public Map<SessionId, Integer> drain() {
        Map<SessionId, Integer> drained = touched;
        touched = new LinkedHashMap<>();
        return drained;
    }
}
