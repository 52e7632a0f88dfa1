package io.quorate.transport.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/// The certificate of a store that expires first.
///
/// @param trusted whether the file is used as a trust store, and not as a key store
/// @param hasAlternative whether it is a trust store that also has a certificate that is still valid
public record Expiry(KeyFile file, boolean trusted, String subject, Instant end, boolean hasAlternative) {
    /// Bundles of public CAs keep expired certificates for years. One that expired this long ago is not in use.
    private static final Duration FORGOTTEN_AFTER = Duration.ofDays(30);

    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(Expiry::endOf);

    /// @param chain as the server presents it; not empty
    static Expiry ofKeys(KeyFile file, List<X509Certificate> chain) {
        X509Certificate first = renewed(chain).stream().min(BY_END).orElseThrow();
        return new Expiry(file, false, subjectOf(first), endOf(first), false);
    }

    /// @param certificates not empty
    static Expiry ofTrusted(KeyFile file, List<X509Certificate> certificates, Instant now) {
        X509Certificate last = certificates.stream().max(BY_END).orElseThrow();
        X509Certificate first = renewed(certificates).stream()
                .filter(certificate -> endOf(certificate).isAfter(now.minus(FORGOTTEN_AFTER)))
                .min(BY_END)
                .orElse(last);
        return new Expiry(
                file, true, subjectOf(first), endOf(first), endOf(last).isAfter(now));
    }

    /// Of several certificates with one subject, only the one that lasts longest counts.
    private static Collection<X509Certificate> renewed(List<X509Certificate> certificates) {
        return certificates.stream()
                .collect(Collectors.toMap(
                        X509Certificate::getSubjectX500Principal,
                        certificate -> certificate,
                        BinaryOperator.maxBy(BY_END)))
                .values();
    }

    private static String subjectOf(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    private static Instant endOf(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
