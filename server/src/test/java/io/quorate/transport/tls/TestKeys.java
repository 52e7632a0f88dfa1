package io.quorate.transport.tls;

import io.quorate.Jdk;
import java.nio.file.Path;
import java.util.List;

/// Self-signed certificates for the name `localhost`, without any IP address.
public final class TestKeys {
    public static final String PASSWORD = "password";

    private TestKeys() {}

    /// @return a key store, which also serves as a trust store for its certificate
    public static KeyFile store(Path directory, String name) {
        Path file = directory.resolve(name + ".p12");
        Jdk.tool(
                        "keytool",
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-groupname",
                        "secp256r1",
                        "-dname",
                        "CN=" + name,
                        "-ext",
                        "SAN=dns:localhost",
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        file.toString())
                .run()
                .succeeded();
        return new KeyFile(file, KeyFile.Form.PKCS12, PASSWORD);
    }

    /// Each side presents its own store, and requires the certificate of the other.
    static Certificates mutual(KeyFile accepting, KeyFile connecting, TlsSettings.Names names)
            throws UnusableKeysException {
        return Certificates.of(new TlsSettings(
                new TlsSettings.Stores(accepting, connecting),
                new TlsSettings.Stores(connecting, accepting),
                TlsSettings.Proof.NEED,
                List.of(),
                List.of(),
                names,
                new TlsSettings.Revocation(false, false)));
    }
}
