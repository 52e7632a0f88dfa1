package io.quorate.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A PEM store may be a directory, as Kubernetes mounts a TLS secret.
final class SecretDirectoryTest {
    @Test
    void theContentIsTheKeyAndTheCertificateSoARenewalOfEitherIsSeen(@TempDir Path secret) throws Exception {
        KeyFile store = new KeyFile(secret, KeyFile.Form.PEM, null);
        Files.writeString(secret.resolve("tls.key"), "key ");
        Files.writeString(secret.resolve("ca.crt"), "authority");
        assertThatThrownBy(() -> StoreContent.read(store))
                .hasMessageContaining(secret.resolve("tls.crt") + " does not exist");

        Files.writeString(secret.resolve("tls.crt"), "certificate");
        StoreContent first = StoreContent.read(store);
        assertThat(first.bytes()).asString().isEqualTo("key certificate");

        Files.writeString(secret.resolve("tls.crt"), "renewed");
        assertThat(StoreContent.read(store)).isNotEqualTo(first);
    }
}
