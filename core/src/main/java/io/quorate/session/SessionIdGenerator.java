package io.quorate.session;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;

/// Generates session ids: the low byte of the server id, 40 bits of time, and a counter that starts at 0 and
/// overflows into the time. A server's ids are unique as long as each generator starts at a later time than the
/// previous one.
public final class SessionIdGenerator {
    /// The `ephemeralOwner` value of containers, which must not be used as a session id.
    private static final long RESERVED = Long.MIN_VALUE;

    private static final int SERVER_SHIFT = 56;
    private static final int COUNTER_BITS = 16;

    private final long server;
    private final long skipMillis;
    private long next;

    /// @param elapsedMillis the start time; must be later than that of every previous generator
    /// @param skipMillis how many milliseconds' worth of ids {@link #skip} leaves out after an existing id.
    ///     Must differ on each start, so that two generators that skip the same id do not produce the same ids
    public SessionIdGenerator(ServerId server, long elapsedMillis, long skipMillis) {
        this.server = server.value() << SERVER_SHIFT;
        this.skipMillis = skipMillis;
        long first = ((elapsedMillis << 24) >>> 8) | this.server;
        this.next = first == RESERVED ? first + 1 : first;
    }

    public SessionId next() {
        return new SessionId(next++);
    }

    /// Advances past `existing`, and past the ids that this server may have issued shortly after it to sessions
    /// that have since closed. Needed because a server does not know its previous start time.
    public void skip(SessionId existing) {
        boolean ours = (existing.value() & (0xFFL << SERVER_SHIFT)) == server;
        if (ours && existing.value() >= next) {
            next = existing.value() + (skipMillis << COUNTER_BITS);
        }
    }
}
