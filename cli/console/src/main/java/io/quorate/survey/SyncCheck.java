package io.quorate.survey;

import io.quorate.model.SessionId;

/// What a session with one server has shown.
///
/// A server is in sync if it opens a session and completes a `sync` in time. Both pass through the leader and wait
/// for all earlier txns, so a server that is frozen, lags or has lost its leader fails, even if it replies to `srvr`.
///
/// @param session its id begins with that of the server; `NONE` if no session was opened
/// @param flushes whether it is in sync and its disk works; only then does it count for a quorum
/// @param obstacle why this command cannot check the running server, and what to do; empty if it can
public record SyncCheck(SessionId session, boolean isInSync, boolean flushes, String obstacle) {
    public static final int TIMEOUT_MILLIS = 3_000;
    public static final SyncCheck NONE = new SyncCheck(SessionId.NONE, false, false, "");

    public boolean hasSession() {
        // The first `equals` of a record takes a short command a tenth of its time.
        return session.value() != SessionId.NONE.value();
    }
}
