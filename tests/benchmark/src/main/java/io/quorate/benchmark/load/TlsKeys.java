package io.quorate.benchmark.load;

import io.quorate.harness.Command;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A self-signed key that a server and its clients both present and trust.
///
/// @param file the PKCS12 key store and trust store of both sides
public record TlsKeys(Path file, KeyManagerFactory keyManagers, TrustManagerFactory trustManagers) {
    public static final String PASSWORD = "benchmark";

    private static final String KEY_ALIAS = "key";
    private static final String TRUSTED_ALIAS = "trusted";

    /// Generates a key with this JDK's `keytool`.
    ///
    /// @param directory is created if necessary
    public static TlsKeys create(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("keys.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        var command = new ArrayList<>(List.of(keytool, "-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
        command.addAll(List.of("-dname", "CN=benchmark", "-ext", "san=ip:127.0.0.1", "-alias", KEY_ALIAS));
        command.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString()));
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        String _ = Command.of(command).in(directory).run().succeeded();
        return of(file);
    }

    private static TlsKeys of(Path file) throws IOException {
        char[] password = PASSWORD.toCharArray();
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), password);
            // ZooKeeper trusts a certificate only if it has its own entry.
            store.setCertificateEntry(TRUSTED_ALIAS, store.getCertificate(KEY_ALIAS));
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, password);
            }
            KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keyManagers.init(store, password);
            TrustManagerFactory trustManagers =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trustManagers.init(store);
            return new TlsKeys(file, keyManagers, trustManagers);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use " + file, e);
        }
    }

    /// A context for one client. It shares no session cache, so each client does a full handshake.
    public SSLContext newContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }
}
