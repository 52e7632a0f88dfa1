package io.quorate.acceptance.secure;

/// The ways in which operators secure an ensemble.
enum Protection {
    PLAIN,
    /// No port without TLS; clients need no certificate.
    TLS_ONLY,
    /// No port without TLS; clients need a certificate.
    MUTUAL_TLS,
    /// The same, and a token for the HTTP pages.
    MUTUAL_TLS_AND_TOKEN,
    SASL_REQUIRED,
    /// Without TLS or SASL, so clients need `digest`.
    HARDENED,
    /// Mutual TLS and `hardened`, with TLS and SASL between the servers.
    EVERYTHING;

    boolean hasTls() {
        return this == TLS_ONLY || needsCertificate();
    }

    boolean needsCertificate() {
        return this == MUTUAL_TLS || this == MUTUAL_TLS_AND_TOKEN || this == EVERYTHING;
    }

    boolean isHardened() {
        return this == HARDENED || this == EVERYTHING;
    }

    boolean hasToken() {
        return isHardened() || this == MUTUAL_TLS_AND_TOKEN;
    }
}
