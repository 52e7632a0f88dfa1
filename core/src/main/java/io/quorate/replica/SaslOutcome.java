package io.quorate.replica;

import io.quorate.model.Identity;
import org.jspecify.annotations.Nullable;

/// The result of evaluating a client's SASL token.
public sealed interface SaslOutcome {
    /// The exchange needs another round; `token` is the next challenge.
    record Continued(byte @Nullable [] token) implements SaslOutcome {}

    /// The client is authenticated as `user`. The final token authenticates the server to the client.
    record Authenticated(byte @Nullable [] token, String user) implements SaslOutcome {}

    /// The password is that of a user of the policy. A revoked one must give no identity.
    ///
    /// @param jaasUser null unless the JAAS configuration has that password too
    record Proven(
            byte[] token, Identity credential, @Nullable String jaasUser) implements SaslOutcome {}

    /// Authentication failed. `reason` is for the log and contains no credentials.
    record Failed(String reason) implements SaslOutcome {}
}
