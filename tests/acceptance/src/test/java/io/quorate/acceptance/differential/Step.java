package io.quorate.acceptance.differential;

import java.util.List;
import java.util.stream.Collectors;

/// An action of one numbered session. A disconnected session reconnects first; an ended one is replaced.
sealed interface Step {
    int session();

    /// Sends a batch of requests and waits for all replies.
    record Send(int session, List<Frame> frames) implements Step {
        @Override
        public String toString() {
            return "#" + session + " asks "
                    + frames.stream().map(Frame::toString).collect(Collectors.joining("; "));
        }
    }

    /// The connection breaks; the session lives on.
    record Disconnect(int session) implements Step {
        @Override
        public String toString() {
            return "#" + session + " loses its connection";
        }
    }

    /// Closes the current connection, if any, and reconnects with the given handshake.
    record Reconnect(int session, Handshake handshake) implements Step {
        @Override
        public String toString() {
            return "#" + session + " connects again: " + handshake;
        }
    }

    /// Sends nothing until the session has expired.
    record Expire(int session) implements Step {
        @Override
        public String toString() {
            return "#" + session + " expires";
        }
    }

    /// Sends bytes that are not a valid frame.
    record SendGarbage(int session, List<Byte> bytes) implements Step {
        @Override
        public String toString() {
            return "#" + session + " sends the bytes " + bytes;
        }
    }
}
