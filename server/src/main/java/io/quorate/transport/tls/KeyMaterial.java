package io.quorate.transport.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Collections;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// Reads key stores and trust stores, for servers and for the commands. Uses the JDK only, so a
/// command does not load Netty for it.
public final class KeyMaterial {
    private KeyMaterial() {}

    /// The certificate and key of a key store, for `SSLContext.init`.
    public static KeyManager[] keyManagers(KeyFile file) throws UnusableKeysException {
        return keys(StoreContent.read(file)).getKeyManagers();
    }

    /// The CAs of a trust store, for `SSLContext.init`.
    public static TrustManager[] trustManagers(KeyFile file) throws UnusableKeysException {
        KeyStore store = trusted(StoreContent.read(file));
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException e) {
            throw unusableTrustStore(file, e);
        }
    }

    static KeyManagerFactory keys(StoreContent content) throws UnusableKeysException {
        try {
            return withPassword(content, password -> keys(content, password));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw UnusableKeysException.of("The key store " + content.file() + " cannot be used", e);
        }
    }

    private static KeyManagerFactory keys(StoreContent content, char[] password)
            throws IOException, GeneralSecurityException {
        KeyStore store;
        if (content.file().form() == KeyFile.Form.PEM) {
            KeyStore.PrivateKeyEntry entry = PemFile.parse(content.bytes()).keyWithChain(password);
            store = emptyStore();
            store.setKeyEntry("key", entry.getPrivateKey(), password, entry.getCertificateChain());
        } else {
            store = load(content, password);
        }
        int keys = 0;
        for (String alias : Collections.list(store.aliases())) {
            keys += store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class) ? 1 : 0;
        }
        if (keys == 0) {
            throw new KeyStoreException("it has no private key; expected a key and its certificate");
        }
        // As in ZooKeeper, PKIX selects a key with a valid certificate. It decrypts the key for each handshake,
        // so it is used only if there are several keys.
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(keys > 1 ? "PKIX" : KeyManagerFactory.getDefaultAlgorithm());
        try {
            factory.init(store, password);
        } catch (UnrecoverableKeyException e) {
            throw new KeyStoreException("the passwords of the key and the store differ; expected the same", e);
        }
        return factory;
    }

    static KeyStore trusted(StoreContent content) throws UnusableKeysException {
        try {
            KeyStore store = content.file().form() == KeyFile.Form.PEM ? ofPem(content) : ofBinary(content);
            if (!hasCertificate(store)) {
                throw new KeyStoreException(
                        content.file().form() == KeyFile.Form.PEM
                                ? "it has no certificate"
                                : "it has no trusted certificate; add one with keytool -importcert");
            }
            return store;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw unusableTrustStore(content.file(), e);
        }
    }

    static UnusableKeysException unusableTrustStore(KeyFile file, Exception cause) {
        return UnusableKeysException.of("The trust store " + file + " cannot be used", cause);
    }

    private static KeyStore ofPem(StoreContent content) throws IOException, GeneralSecurityException {
        KeyStore store = emptyStore();
        for (Certificate certificate : PemFile.parse(content.bytes()).certificates()) {
            store.setCertificateEntry(Integer.toString(store.size()), certificate);
        }
        return store;
    }

    private static KeyStore ofBinary(StoreContent content) throws IOException, GeneralSecurityException {
        try {
            return withPassword(content, password -> load(content, password));
        } catch (KeyStoreException e) {
            // The certificates of a JKS file can be read without its password.
            KeyStore store = content.password().isEmpty() ? load(content, null) : null;
            if (store == null || !hasCertificate(store)) {
                throw e;
            }
            return store;
        }
    }

    private static boolean hasCertificate(KeyStore store) throws KeyStoreException {
        for (String alias : Collections.list(store.aliases())) {
            if (store.getCertificate(alias) != null) {
                return true;
            }
        }
        return false;
    }

    /// @param password null skips encrypted entries; an empty password tries to decrypt them
    private static KeyStore load(StoreContent content, char @Nullable [] password) throws GeneralSecurityException {
        KeyFile.Form form = content.file().form();
        KeyStore store = KeyStore.getInstance(form.name());
        try {
            store.load(new ByteArrayInputStream(content.bytes()), password);
            return store;
        } catch (IOException e) {
            if (e.getCause() instanceof UnrecoverableKeyException) {
                throw new KeyStoreException(
                        content.password().isEmpty() ? "it needs a password" : "the password is wrong", e);
            }
            throw new KeyStoreException("it is damaged, or not of the type " + form + " (" + e + ")", e);
        }
    }

    /// Uses JKS, since PKCS12 would compute thousands of hashes for a key that stays in memory.
    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyFile.Form.JKS.name());
        store.load(null, null);
        return store;
    }

    private interface StoreOpener<T> {
        T open(char[] password) throws IOException, GeneralSecurityException;
    }

    /// Retries without trailing whitespace, since editors add a carriage return or an empty line to a password file.
    private static <T> T withPassword(StoreContent content, StoreOpener<T> opener)
            throws IOException, GeneralSecurityException {
        try {
            return opener.open(content.password().toCharArray());
        } catch (GeneralSecurityException e) {
            String stripped = content.password().stripTrailing();
            if (stripped.equals(content.password())) {
                throw e;
            }
            return opener.open(stripped.toCharArray());
        }
    }
}
