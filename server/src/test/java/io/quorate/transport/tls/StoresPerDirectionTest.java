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
    @TempDir
    private Path directory;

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
    @Timeout(120)
    void eachDirectionPresentsAndReloadsItsOwnCertificate() throws Exception {
        KeyFile accepting = TestKeys.store(directory, "accepting");
        KeyFile connecting = TestKeys.store(directory, "connecting");
        Certificates certificates = TestKeys.mutual(accepting, connecting, new TlsSettings.Names(false, false));
        assertThat(peerNames(certificates)).containsExactly("CN=connecting", "CN=accepting");

        Path _ = Files.move(
                TestKeys.store(directory, "renewed").path(), connecting.path(), StandardCopyOption.REPLACE_EXISTING);
        certificates.refresh().get();
        assertThat(peerNames(certificates)).containsExactly("CN=renewed", "CN=accepting");
    }
}
