package io.quorate.replica;

import org.jspecify.annotations.Nullable;

/// The result of evaluating a client's SASL token.
public sealed interface Negotiation {
    /// The exchange needs another round; `token` is the next challenge.
    record Continued(byte @Nullable [] token) implements Negotiation {}

    /// The client is authenticated as `user`. The final token authenticates the server to the client.
    record Proved(byte @Nullable [] token, String user) implements Negotiation {}

    /// Authentication failed. `reason` is for the log and contains no credentials.
    record Failed(String why) implements Negotiation {}
}
