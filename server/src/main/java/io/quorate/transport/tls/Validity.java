package io.quorate.transport.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Checks the validity period of a certificate.
final class Validity {
    private Validity() {}

    /// @return such as "the certificate of CN=zk1 expired at ..."; null if it is valid
    static @Nullable String problem(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant until = certificate.getNotAfter().toInstant();
        if (!now.isBefore(from) && !now.isAfter(until)) {
            return null;
        }
        return "the certificate of " + certificate.getSubjectX500Principal().getName()
                + (now.isBefore(from) ? " is not valid before " + from : " expired at " + until);
    }
}
