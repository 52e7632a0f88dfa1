package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.TlsKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// What the configuration of one server says besides what is in everybody's.
///
/// @param lines each `key=value`
/// @param clients where the clients of the benchmark connect
record OwnSettings(List<String> lines, Endpoint clients) {
    private static final String SECURE_PORT = "secureClientPort";

    /// @param wanted as {@link Candidate#settings} has them
    /// @param address of the port for clients without TLS
    /// @param directory where keys go if there are to be any
    static OwnSettings of(List<String> wanted, InetSocketAddress address, Ports ports, Path directory)
            throws IOException {
        var lines = new ArrayList<String>();
        Endpoint clients = Endpoint.plain(address);
        for (String setting : wanted) {
            if (setting.contains("=")) {
                lines.add(setting);
                continue;
            }
            int port = ports.free(1).getFirst();
            lines.add(setting + "=" + port);
            if (setting.equals(SECURE_PORT)) {
                TlsKeys keys = TlsKeys.create(directory);
                lines.addAll(secure(keys));
                clients = new Endpoint(new InetSocketAddress(address.getAddress(), port), keys);
            }
        }
        return new OwnSettings(lines, clients);
    }

    /// Apache's servers speak TLS with Netty only.
    private static List<String> secure(TlsKeys keys) {
        return List.of(
                "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
                "ssl.keyStore.location=" + keys.file(),
                "ssl.keyStore.password=" + TlsKeys.PASSWORD,
                "ssl.trustStore.location=" + keys.file(),
                "ssl.trustStore.password=" + TlsKeys.PASSWORD);
    }
}
