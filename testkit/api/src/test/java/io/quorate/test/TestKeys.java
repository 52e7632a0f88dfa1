package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A self-signed key for `CN=test`, which servers and clients both present and trust.
final class TestKeys {
    private static final String PASSWORD = "secret";

    /// Generated once, as that takes a process.
    private static @Nullable KeyStore store;

    private TestKeys() {}

    /// Writes the key store into the folder, and returns the keys of `zoo.cfg` for it.
    static synchronized Map<String, String> settings(Path folder) throws Exception {
        Path file = folder.resolve("keys.p12");
        if (store == null) {
            var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool", "-genkeypair"));
            command.addAll(List.of("-keyalg", "EC", "-dname", "CN=test", "-ext", "san=ip:127.0.0.1,dns:localhost"));
            command.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString(), "-J-XX:TieredStopAtLevel=1"));
            assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
            store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
            store.setCertificateEntry("trusted", store.getCertificate("mykey"));
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        var settings = new HashMap<String, String>();
        for (String kind : List.of("ssl.keyStore", "ssl.trustStore")) {
            settings.putAll(Map.of(kind + ".location", file.toString(), kind + ".password", PASSWORD));
        }
        return settings;
    }
}
