package io.quorate.acceptance.secure;

import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObjectGenerator;

/// The bytes of key stores, and the certificate that a port shows.
final class Stores {
    private static final int PATIENCE_MILLIS = 30_000;

    private Stores() {}

    /// With the keys of all `owners`, and the certificate of `trusted`.
    static byte[] binary(String type, String password, Authority trusted, X509Bundle... owners) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        for (X509Bundle owner : owners) {
            store.setKeyEntry(
                    "key" + store.size(),
                    owner.getKeyPair().getPrivate(),
                    password.toCharArray(),
                    owner.getCertificatePath());
        }
        store.setCertificateEntry("authority", trusted.root().getCertificate());
        return bytes(store, password);
    }

    static byte[] bytes(KeyStore store, String password) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, password.toCharArray());
        return out.toByteArray();
    }

    static String pem(PemObjectGenerator content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString();
    }

    /// The server's certificate in a new handshake. The client has a certificate of `authority` and trusts only
    /// it.
    static Certificate shownAt(int port, Authority authority) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                authority.issue("CN=client").toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {authority.root().toTrustManager()},
                null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }
}
