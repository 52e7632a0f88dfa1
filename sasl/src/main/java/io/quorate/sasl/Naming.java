package io.quorate.sasl;

import javax.security.sasl.SaslException;

/// Maps an authenticated principal to its user name.
public interface Naming {
    /// @throws SaslException if the principal is not allowed to connect
    String of(String principal) throws SaslException;
}
