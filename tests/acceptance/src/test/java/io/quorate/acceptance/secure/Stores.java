package io.quorate.acceptance.secure;

import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.security.KeyStore;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObjectGenerator;

/// The bytes of key stores.
final class Stores {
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
}
