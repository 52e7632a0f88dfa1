package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Fault;
import io.quorate.harness.Mode;
import java.util.Locale;

/// One fault of a schedule. Its server is chosen when it begins, by the roles of that moment.
///
/// @param afterMillis the time without a fault before this one
record Incident(int afterMillis, Mode role, Fault fault, int lengthMillis) {
    /// A client pings after a third of its session timeout, kazoo up to this much earlier.
    private static final int PING_JITTER_MILLIS = 400;

    private static final int BRIEF_MILLIS = 5_000;

    /// Whether each client with a long session can stay connected. A server that stops always loses its clients.
    boolean isBrief() {
        return lengthMillis <= BRIEF_MILLIS && fault.stops() == Fault.Stops.NONE;
    }

    /// Whether a client of the target can lose its connection. A client gives up after two thirds of its session
    /// timeout without a reply, and up to one third has passed when the fault begins.
    boolean canDisconnect(Client client) {
        return outlasts(client) || lengthMillis > client.sessionMillis() / 3 - PING_JITTER_MILLIS;
    }

    /// Whether a silent target loses the client, whenever the client has last pinged.
    boolean outlasts(Client client) {
        return fault.stops() != Fault.Stops.NONE || lengthMillis >= 2 * client.sessionMillis() / 3;
    }

    @Override
    public String toString() {
        String target = role.name().toLowerCase(Locale.ROOT);
        return String.format(Locale.ROOT, "%s %s (%.1f s)", target, fault.description(), lengthMillis / 1e3);
    }
}
