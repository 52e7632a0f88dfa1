package io.quorate.sasl;

import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// The two SASL mechanisms that ZooKeeper supports.
public enum Mechanism {
    /// A user name and a shared password.
    DIGEST_MD5("DIGEST-MD5"),
    /// Kerberos.
    GSSAPI("GSSAPI");

    private final String saslName;

    Mechanism(String saslName) {
        this.saslName = saslName;
    }

    /// The standard SASL name of the mechanism.
    String saslName() {
        return saslName;
    }

    /// @throws SaslException if `exchange` is null, which means that the mechanism is disabled in this JVM
    <T> T requireEnabled(@Nullable T exchange) throws SaslException {
        if (exchange == null) {
            throw new SaslException(
                    "the SASL mechanism " + saslName + " is disabled in this JVM (jdk.sasl.disabledMechanisms)");
        }
        return exchange;
    }
}
