package io.quorate.sasl;

import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// The two SASL mechanisms that ZooKeeper supports.
public enum Mechanism {
    /// A user name and a shared password.
    DIGEST_MD5("DIGEST-MD5"),
    /// Kerberos.
    GSSAPI("GSSAPI");

    private final String word;

    Mechanism(String word) {
        this.word = word;
    }

    /// The standard SASL name of the mechanism.
    String word() {
        return word;
    }

    /// @throws SaslException if `exchange` is null, which means that the mechanism is disabled in this JVM
    <T> T made(@Nullable T exchange) throws SaslException {
        if (exchange == null) {
            throw new SaslException(
                    "the SASL mechanism " + word + " is disabled in this JVM (jdk.sasl.disabledMechanisms)");
        }
        return exchange;
    }
}
