package io.quorate.runtime.configuration;

import io.quorate.runtime.lifecycle.ComponentStartException;
import io.quorate.runtime.lifecycle.FailureKind;
import io.quorate.transport.tls.Certificates;
import io.quorate.transport.tls.TlsSettings;
import io.quorate.transport.tls.UnusableKeysException;

/// Loads the configured key store and trust store. If they are unusable, the start fails.
public final class TlsKeys {
    private TlsKeys() {}

    public static Certificates read(TlsSettings settings) {
        try {
            return Certificates.of(settings);
        } catch (UnusableKeysException e) {
            throw new ComponentStartException(FailureKind.INVALID_CONFIGURATION, e);
        }
    }
}
