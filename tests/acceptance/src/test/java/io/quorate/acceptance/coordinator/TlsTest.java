package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.secure.TlsFiles;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.Tls;
import io.quorate.harness.Ports;
import io.quorate.harness.TcpProxy;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A lease over TLS, with an ACL for the client's certificate, survives a broken connection.
final class TlsTest extends OnTestbed {
    @ParameterizedTest
    @MethodSource("io.quorate.acceptance.coordinator.OnBothServers#flavorsOfProfile")
    void aLeaseSurvives(Flavor flavor) throws Exception {
        TlsFiles tls = TlsFiles.in(testbed.directory());
        int port = Ports.reserve();
        Map<String, String> server = tls.settings(Map.of("secureClientPort", Integer.toString(port)));
        server.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
        testbed.standalone(flavor, server);
        X509Bundle own = tls.authority().issue("CN=app");
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {own.toTrustManager()}, null);
        TcpProxy proxy = testbed.closing(TcpProxy.to(port));
        ClientSettings settings =
                ClientSettings.of(ConnectString.parse(proxy.address() + "/app")).withTls(new Tls(context, true));

        try (Coordinator coordinator = Coordinator.builder(settings)
                        .acl(List.of(new Acl(Acl.ALL, new Identity("x509", "CN=app"))))
                        .connect();
                Lease lease = coordinator.lock("/lock").acquire(OnBothServers.PATIENCE)) {
            proxy.resetMidMessage();
            lease.guard().create("/state", new byte[] {1});

            assertThat(lease.guard().getData("/state")).contains(new byte[] {1});
            assertThat(proxy.acceptedCount()).isGreaterThan(1);
        }
    }
}
