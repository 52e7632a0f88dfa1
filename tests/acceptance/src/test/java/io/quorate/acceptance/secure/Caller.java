package io.quorate.acceptance.secure;

import io.netty.pkitesting.X509Bundle;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// Asks a server something over TLS, mostly whether it is well.
///
/// @param own null for one who has no certificate
record Caller(@Nullable X509Bundle own, Authority believed) {
    private static final int PATIENCE_MILLIS = 10_000;

    /// What it says, and what it shows.
    record Answer(String text, Certificate certificate) {}

    /// @throws IOException if the server does not want to speak with this caller, or the caller not with the server
    Answer ask(int port) throws IOException, GeneralSecurityException {
        return say("ruok", port);
    }

    Answer say(String text, int port) throws IOException, GeneralSecurityException {
        try (SSLSocket socket = dial(port)) {
            socket.startHandshake();
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            // With TLS 1.3 the caller's handshake is over before the server has judged its certificate.
            if (answer.isEmpty()) {
                throw new EOFException("port " + port + " closed the connection without an answer");
            }
            return new Answer(answer, socket.getSession().getPeerCertificates()[0]);
        }
    }

    /// Asks for a second handshake on a connection of TLS 1.2.
    ///
    /// @throws javax.net.ssl.SSLException if the server does not want that
    void renegotiate(int port) throws IOException, GeneralSecurityException {
        try (SSLSocket socket = dial(port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            socket.startHandshake();
            int _ = socket.getInputStream().read();
        }
    }

    private SSLSocket dial(int port) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                own == null ? new KeyManager[0] : own.toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {believed.root().toTrustManager()},
                null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }
}
