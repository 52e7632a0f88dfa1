package io.quorate.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two servers that present one certificate when they accept a connection, and another when they open one.
final class StoresPerDirectionTest {
    private static final String PASSWORD = "password";

    @TempDir
    private Path directory;

    /// @return a key store, which also serves as a trust store for its certificate
    private KeyFile store(String name) throws Exception {
        Path file = directory.resolve(name + ".p12");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-dname",
                "CN=" + name,
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString());
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
        return new KeyFile(file, KeyFile.Form.PKCS12, PASSWORD);
    }

    /// Runs a handshake, for which each side must trust the other.
    ///
    /// @return the peer names that the accepting side and the connecting side see
    private static List<String> peerNames(Certificates certificates) throws Exception {
        SslHandler accepting = certificates.serverContext().newHandler(ByteBufAllocator.DEFAULT);
        SslHandler connecting = certificates.clientContext().newHandler(ByteBufAllocator.DEFAULT);
        EmbeddedChannel server = new EmbeddedChannel(accepting);
        EmbeddedChannel client = new EmbeddedChannel(connecting);
        try {
            boolean moved = true;
            while (moved) {
                moved = move(client, server) || move(server, client);
            }
            return List.of(
                    accepting.engine().getSession().getPeerPrincipal().getName(),
                    connecting.engine().getSession().getPeerPrincipal().getName());
        } finally {
            boolean _ = client.finishAndReleaseAll();
            boolean _ = server.finishAndReleaseAll();
        }
    }

    private static boolean move(EmbeddedChannel from, EmbeddedChannel to) {
        Object bytes = from.readOutbound();
        if (bytes == null) {
            return false;
        }
        boolean _ = to.writeInbound(bytes);
        return true;
    }

    @Test
    @Timeout(60)
    void eachDirectionPresentsAndReloadsItsOwnCertificate() throws Exception {
        KeyFile accepting = store("accepting");
        KeyFile connecting = store("connecting");
        Certificates certificates = Certificates.of(new TlsSettings(
                new TlsSettings.Stores(accepting, connecting),
                new TlsSettings.Stores(connecting, accepting),
                TlsSettings.Proof.NEED,
                List.of(),
                List.of(),
                new TlsSettings.Names(false, false),
                new TlsSettings.Revocation(false, false)));
        assertThat(peerNames(certificates)).containsExactly("CN=connecting", "CN=accepting");

        Path _ = Files.move(store("renewed").path(), connecting.path(), StandardCopyOption.REPLACE_EXISTING);
        certificates.refresh().get();
        assertThat(peerNames(certificates)).containsExactly("CN=renewed", "CN=accepting");
    }
}
