package io.quorate.probe;

import java.io.IOException;

/// A port has accepted the connection, and reset it. A server at its limit of connections does that, but so does a
/// proxy whose server is down.
public final class ClosedException extends IOException {
    /// The rest of a sentence that begins with the server's name.
    public static final String REASON = "closed the connection without an answer";

    public static final String REMEDY =
            "If the server runs, this machine has probably reached maxClientCnxns, or the server maxCnxns."
                    + " Close connections, or raise that key and run quorate reload. The server's log names the limit.";

    ClosedException(IOException cause) {
        super(REASON, cause);
    }
}
