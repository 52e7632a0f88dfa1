package io.quorate.acceptance.differential;

import java.util.List;

/// An action of one numbered session. A disconnected session reconnects first; an ended one is replaced.
sealed interface Step {
    int session();

    /// Sends a batch of requests and waits for all replies.
    record Send(int session, List<Frame> frames) implements Step {}

    /// The connection breaks; the session lives on.
    record Disconnect(int session) implements Step {}

    /// Closes the current connection, if any, and reconnects with the given handshake.
    record Reconnect(int session, Handshake handshake) implements Step {}

    /// Replaces the session by one that creates an ephemeral znode, and then sends nothing until it has expired.
    record Expire(int session, String path) implements Step {}

    /// Sends bytes that are not a valid frame.
    record SendGarbage(int session, String hex) implements Step {}
}
