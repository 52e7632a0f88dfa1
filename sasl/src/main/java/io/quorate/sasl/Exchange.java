package io.quorate.sasl;

import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// One side of a SASL authentication in progress. Not thread-safe.
public interface Exchange extends AutoCloseable {
    /// Evaluates a token from the peer.
    ///
    /// @return the next token to send, which may be empty, or null if there is nothing to send
    /// @throws SaslException if authentication fails
    byte @Nullable [] evaluate(byte[] token) throws SaslException;

    /// Whether this side has completed the authentication and expects no more tokens.
    boolean isComplete();

    /// Discards keys and passwords.
    @Override
    void close();
}
