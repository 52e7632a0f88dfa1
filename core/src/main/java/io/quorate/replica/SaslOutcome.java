package io.quorate.replica;

import org.jspecify.annotations.Nullable;

/// The result of evaluating a client's SASL token.
public sealed interface SaslOutcome {
    /// The exchange needs another round; `token` is the next challenge.
    record Continued(byte @Nullable [] token) implements SaslOutcome {}

    /// The client is authenticated as `user`. The final token authenticates the server to the client.
    record Authenticated(byte @Nullable [] token, String user) implements SaslOutcome {}

    /// Authentication failed. `reason` is for the log and contains no credentials.
    record Failed(String reason) implements SaslOutcome {}
}
