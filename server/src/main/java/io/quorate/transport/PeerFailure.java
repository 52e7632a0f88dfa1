package io.quorate.transport;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslClosedEngineException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorate.model.Sentence;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.security.sasl.SaslException;

/// Why a connection between two servers has failed.
public record PeerFailure(Cause cause, String detail) {
    public static final PeerFailure NO_ANSWER = new PeerFailure(Cause.CONNECTION, "no answer");

    /// The detail may quote a peer's input.
    private static final int MAX_DETAIL_CHARS = 300;

    /// Netty's prefix, such as `finishConnect(..) failed with error(-111): `.
    private static final Pattern NATIVE_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: ");

    public enum Cause {
        NAME,
        CONNECTION,
        CERTIFICATE,
        LOGIN
    }

    public PeerFailure {
        detail = detail.length() > MAX_DETAIL_CHARS ? detail.substring(0, MAX_DETAIL_CHARS) + "..." : detail;
    }

    public static PeerFailure of(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            Cause cause = switch (each) {
                case UnknownHostException ignored -> Cause.NAME;
                case SslHandshakeTimeoutException ignored -> Cause.CONNECTION;
                case SslClosedEngineException ignored -> Cause.CONNECTION;
                case SSLException ignored -> Cause.CERTIFICATE;
                case SaslException ignored -> Cause.LOGIN;
                default -> Cause.CONNECTION;
            };
            if (cause != Cause.CONNECTION) {
                return new PeerFailure(cause, detailOf(each));
            }
        }
        // Netty gives this exception no text of its own.
        return new PeerFailure(
                Cause.CONNECTION,
                failure instanceof NoRouteToHostException ? "no route to its host" : detailOf(failure));
    }

    /// The reply of a KDC, for example, is only in a nested exception.
    private static String detailOf(Throwable failure) {
        if (failure instanceof NotSslRecordException) {
            // Its message is a hex dump.
            return "the peer does not use TLS";
        }
        String own = failure.getMessage() == null ? "the peer closed the connection" : failure.getMessage();
        String nested = failure.getCause() == null ? null : failure.getCause().getMessage();
        return NATIVE_CALL
                .matcher(explained(nested == null || own.contains(nested) ? own : own + ": " + nested))
                .replaceFirst("");
    }

    /// A Java client withholds a certificate whose authority the server has not named, so "empty" can mislead.
    public static String explained(String handshakeFailure) {
        return handshakeFailure.contains("Empty client certificate chain")
                ? handshakeFailure + ": it has no certificate, or none from an authority in this server's trust store"
                : handshakeFailure;
    }

    /// @param peer a server and its port, or an address
    public Sentence describe(Object peer) {
        return switch (cause) {
            case NAME -> Sentence.of("The name of %s does not resolve (%s).", peer, detail);
            case CONNECTION -> Sentence.of("The connection with %s fails (%s).", peer, detail);
            case CERTIFICATE -> Sentence.of("The TLS handshake with %s fails (%s).", peer, detail);
            case LOGIN -> Sentence.of("The SASL login with %s fails (%s).", peer, detail);
        };
    }

    public Sentence advice() {
        return switch (cause) {
            case NAME -> Sentence.of("Check the server.N line and DNS.");
            case CONNECTION -> Sentence.of("If that server runs, check its log, the network and the firewall.");
            case CERTIFICATE -> Sentence.of("Check the certificates, the trust stores and sslQuorum on both servers.");
            case LOGIN ->
                Sentence.of("Check the JAAS files and quorum.auth.* on both servers, and the KDC if there is one.");
        };
    }
}
