package io.quorate.init;

import io.quorate.command.CommandException;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.KeyMaterial;
import io.quorate.transport.tls.UnusableKeysException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import javax.net.ssl.X509KeyManager;

/// A private key and its certificate.
record Credential(PrivateKey key, X509Certificate certificate) {
    private static final int PEM_COLUMNS = 64;

    /// Reads what {@link #pem} has written.
    static Credential read(Path file) {
        try {
            X509KeyManager keys =
                    (X509KeyManager) KeyMaterial.keyManagers(new KeyFile(file, KeyFile.Form.PEM, null))[0];
            String[] aliases = keys.getClientAliases("EC", null);
            if (aliases == null) {
                throw new CommandException("The key in " + file + " is not from quorate init.");
            }
            return new Credential(keys.getPrivateKey(aliases[0]), keys.getCertificateChain(aliases[0])[0]);
        } catch (UnusableKeysException e) {
            throw new CommandException(e.getMessage() + " Restore it from a copy.");
        }
    }

    Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /// The key as PKCS #8, then the certificate: the one form that ZooKeeper and OpenSSL both read.
    String pem() throws GeneralSecurityException {
        return block("PRIVATE KEY", key.getEncoded()) + certificatePem();
    }

    String certificatePem() throws GeneralSecurityException {
        return block("CERTIFICATE", certificate.getEncoded());
    }

    private static String block(String label, byte[] der) {
        String body = Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /// A key store and trust store in one, for Java programs that make their own `SSLContext`.
    byte[] pkcs12(X509Certificate trusted, String password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        addTo(store, "client", password);
        store.setCertificateEntry("authority", trusted);
        return bytes(store, password);
    }

    void addTo(KeyStore store, String alias, String password) throws GeneralSecurityException {
        store.setKeyEntry(alias, key, password.toCharArray(), new Certificate[] {certificate});
    }

    static byte[] bytes(KeyStore store, String password) throws IOException, GeneralSecurityException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password.toCharArray());
        return bytes.toByteArray();
    }

    /// Omits the key.
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
