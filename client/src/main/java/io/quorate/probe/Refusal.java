package io.quorate.probe;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;
import java.util.stream.Stream;

/// Why a running server cannot be queried, and which TLS settings the command needs.
public enum Refusal {
    TLS_REQUIRED(
            "the port requires TLS",
            "Give --client-configuration FILE (or QUORATE_CLIENT_CONFIGURATION) with zookeeper.client.secure=true,"
                    + " zookeeper.ssl.trustStore.location and, for mutual TLS, zookeeper.ssl.keyStore.location."),
    NO_TLS(
            "the port does not use TLS",
            "Name the server's secureClientPort, or use a client configuration without zookeeper.client.secure=true."),
    UNTRUSTED(
            "the server's certificate is not trusted",
            "Set zookeeper.ssl.trustStore.location in the client configuration to the certificate of its authority."),
    EXPIRED(
            "the server's certificate has expired or is not valid yet",
            "Renew the certificate, or correct the clock of this machine."),
    OTHER_HOST(
            "the server's certificate is for another host name",
            "Name the server as its certificate does, or set zookeeper.ssl.hostnameVerification=false in the client"
                    + " configuration."),
    CLIENT_CERTIFICATE(
            "the server requires a client certificate that it trusts",
            "Set zookeeper.ssl.keyStore.location in the client configuration to a key with a valid certificate from an"
                    + " authority in the server's trust store."),
    NO_COMMON_PROTOCOL(
            "the server accepts none of this client's TLS versions or cipher suites",
            "Compare the server's ssl.enabledProtocols and ssl.ciphersuites with zookeeper.ssl.protocol in the client"
                    + " configuration. With TLS 1.2, a missing zookeeper.ssl.keyStore.location has this effect, too.");

    /// A limit for chains of causes, which can be circular.
    private static final int MAX_CAUSES = 16;

    private final String reason;
    private final String remedy;

    Refusal(String reason, String remedy) {
        this.reason = reason;
        this.remedy = remedy;
    }

    /// The reason, as a clause without a period.
    public String reason() {
        return reason;
    }

    /// The remedy, in whole sentences.
    public String remedy() {
        return remedy;
    }

    /// Reason and remedy.
    ///
    /// @param server its address, or those of several
    public String sentences(String server) {
        return "Cannot use " + server + ": " + reason + ". " + remedy;
    }

    /// Empty unless the failure shows that the other side uses TLS.
    static Optional<Refusal> of(Exception failure) {
        if (has(failure, CertificateExpiredException.class) || has(failure, CertificateNotYetValidException.class)) {
            return Optional.of(EXPIRED);
        }
        if (has(failure, CertPathBuilderException.class) || has(failure, CertPathValidatorException.class)) {
            return Optional.of(UNTRUSTED);
        }
        // Java distinguishes the remaining cases only by their exception messages.
        String text = String.valueOf(failure.getMessage());
        if (has(failure, CertificateException.class)) {
            boolean name = text.contains("No subject alternative") || text.contains("No name matching");
            return Optional.of(name ? OTHER_HOST : UNTRUSTED);
        }
        if (text.contains("Received fatal alert")) {
            boolean certificate = text.contains("certificate") || text.contains("unknown_ca");
            return Optional.of(certificate ? CLIENT_CERTIFICATE : NO_COMMON_PROTOCOL);
        }
        return Optional.empty();
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> cause) {
        return Stream.iterate(failure, next -> next != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(cause::isInstance);
    }
}
