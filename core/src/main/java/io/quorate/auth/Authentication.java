package io.quorate.auth;

import io.quorate.model.Identity;
import java.util.List;

/// The result of an auth packet.
public sealed interface Authentication {
    /// Success: these identities are added to the connection.
    record Accepted(List<Identity> identities) implements Authentication {
        public Accepted {
            identities = List.copyOf(identities);
        }
    }

    /// Failure: the server sends AUTH_FAILED, which most clients treat as fatal, and closes the connection.
    /// `why` is logged and must not contain credentials.
    record Refused(String why) implements Authentication {}

    /// The client has reached the wrong ensemble. The server closes the connection without a reply, so that the
    /// client tries another server. `why` is logged and must not contain credentials.
    record Astray(String why) implements Authentication {}
}
