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

/// A minimal TLS client.
///
/// @param own null for a client without a certificate
record TlsClient(@Nullable X509Bundle own, Authority trustedAuthority) {
    private static final int PATIENCE_MILLIS = 30_000;

    /// The server's reply and certificate.
    record Answer(String text, Certificate certificate) {}

    /// Sends `ruok`.
    ///
    /// @throws IOException if either side rejects the other's certificate
    Answer ask(int port) throws IOException, GeneralSecurityException {
        return send("ruok", port);
    }

    /// Like {@link #ask}, but shuts down the output first, as `ncat` does at the end of its input.
    Answer askAndShutDown(int port) throws IOException, GeneralSecurityException {
        return send("ruok", port, true);
    }

    Answer send(String text, int port) throws IOException, GeneralSecurityException {
        return send(text, port, false);
    }

    private Answer send(String text, int port, boolean shutsDown) throws IOException, GeneralSecurityException {
        try (SSLSocket socket = connect(port)) {
            socket.setTcpNoDelay(true);
            socket.startHandshake();
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            if (shutsDown) {
                socket.shutdownOutput();
            }
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            // With TLS 1.3 the client's handshake ends before the server has verified the client's certificate.
            if (answer.isEmpty()) {
                throw new EOFException("port " + port + " closed the connection without an answer");
            }
            return new Answer(answer, socket.getSession().getPeerCertificates()[0]);
        }
    }

    /// The server's certificate in a new handshake, at a port of any protocol.
    Certificate certificateAt(int port) throws IOException, GeneralSecurityException {
        try (SSLSocket socket = connect(port)) {
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    /// Asks for a second handshake on a connection of TLS 1.2.
    ///
    /// @throws javax.net.ssl.SSLException if the server rejects it
    void renegotiate(int port) throws IOException, GeneralSecurityException {
        try (SSLSocket socket = connect(port)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            socket.startHandshake();
            int _ = socket.getInputStream().read();
        }
    }

    private SSLSocket connect(int port) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                own == null ? new KeyManager[0] : own.toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {trustedAuthority.root().toTrustManager()},
                null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }
}
