package io.quorate.benchmark.load;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A self-signed key that a server and its clients both present and trust.
///
/// @param file the PKCS12 key store and trust store of both sides
public record TlsKeys(Path file, KeyManagerFactory shown, TrustManagerFactory believed) {
    public static final String PASSWORD = "benchmark";

    private static final String SHOWN = "key";
    private static final String BELIEVED = "trusted";

    /// Generates a key with this JDK's `keytool`.
    ///
    /// @param directory is created if necessary
    public static TlsKeys create(Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("keys.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-groupname",
                        "secp256r1",
                        "-dname",
                        "CN=benchmark",
                        "-alias",
                        SHOWN,
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        file.toString())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .start();
        byte[] said = keytool.getInputStream().readAllBytes();
        if (!Files.exists(file)) {
            throw new IOException("keytool failed: " + new String(said, StandardCharsets.UTF_8).strip());
        }
        return of(file);
    }

    private static TlsKeys of(Path file) throws IOException {
        char[] password = PASSWORD.toCharArray();
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), password);
            // ZooKeeper trusts a certificate only if it has its own entry.
            store.setCertificateEntry(BELIEVED, store.getCertificate(SHOWN));
            try (OutputStream out = Files.newOutputStream(file)) {
                store.store(out, password);
            }
            KeyManagerFactory shown = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            shown.init(store, password);
            TrustManagerFactory believed = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            believed.init(store);
            return new TlsKeys(file, shown, believed);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot use " + file, e);
        }
    }

    /// A context for one client. It shares no session cache, so each client does a full handshake.
    SSLContext newContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(shown.getKeyManagers(), believed.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }
}
