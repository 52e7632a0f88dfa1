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

/// A key that a server and its clients show to one another, and the only one that they believe.
///
/// @param file PKCS12, for both sides
public record TlsKeys(Path file, KeyManagerFactory shown, TrustManagerFactory believed) {
    public static final String PASSWORD = "benchmark";

    private static final String SHOWN = "shown";
    private static final String BELIEVED = "believed";

    /// Has the `keytool` of this Java make a key.
    ///
    /// @param directory is created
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
            throw new IOException("keytool made no key: " + new String(said, StandardCharsets.UTF_8).strip());
        }
        return of(file);
    }

    private static TlsKeys of(Path file) throws IOException {
        char[] password = PASSWORD.toCharArray();
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), password);
            // Apache's servers believe nobody who is not there by himself.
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

    /// For one client: it remembers no session of another, and so begins with a whole handshake, as new clients do.
    SSLContext newContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(shown.getKeyManagers(), believed.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java knows TLS", e);
        }
    }
}
