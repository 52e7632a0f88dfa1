package io.quorate.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.Opened;
import io.quorate.model.ServerId;
import io.quorate.transport.Mailbox;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.RawPeer;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.election.ElectionSettings;
import io.quorate.transport.sasl.PeerAuthentication;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With TLS 1.3, a peer can send its data and close before this server has checked its certificate.
final class EarlyCloseTest {
    /// The close races with the check, so one success proves little.
    private static final int PEERS = 10;

    @AutoClose
    private final Opened opened = new Opened();

    /// ZooKeeper and earlier releases close immediately after their hello.
    @Test
    void eachPeerWithASmallerIdIsDialedBack(@TempDir Path directory) throws Exception {
        KeyFile keys = TestKeys.store(directory, "server");
        var encryption = Encryption.required(TestKeys.mutual(keys, keys, new TlsSettings.Names(false, false)));
        ElectionPort port = opened.add(new ElectionPort(
                new ElectionSettings(new ServerId(99), 1, Loopback.TIMEOUT_MILLIS, Loopback.TIMEOUT_MILLIS, false),
                new PeerSecurity(encryption, PeerAuthentication.NONE),
                new Mailbox()));
        port.expectOnly(_ -> false);
        port.setMembers(Map.of(new ServerId(98), List.of(Loopback.vacant())));
        RawPeer.listenAt(port, Loopback.ANY_PORT);
        SSLContext tls = context(directory.resolve("server.p12"));

        for (int id = 1; id <= PEERS; id++) {
            ServerSocket own = opened.add(Loopback.listen());
            own.setSoTimeout(Loopback.TIMEOUT_MILLIS);
            Socket plain = opened.add(Loopback.connect(port.awaitBound()));
            var socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, "localhost", plain.getPort(), true);
            socket.getOutputStream().write(RawPeer.hello(id, "127.0.0.1:" + own.getLocalPort()));
            plain.close();

            assertThat(opened.add(own.accept()).getInputStream().read())
                    .as("the first byte of a TLS handshake")
                    .isEqualTo(0x16);
        }
    }

    private static SSLContext context(Path file) throws Exception {
        char[] password = TestKeys.PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(file.toFile(), password);
        var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(store, password);
        var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }
}
