package io.quorate.benchmark.survey;

import io.quorate.benchmark.ensemble.CpuClock;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.LoadFailure;
import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/// A running server.
///
/// @param config its `zoo.cfg`
/// @param cpu the CPU time of all servers of its ensemble
record Target(Product product, Endpoint clients, Path config, CpuClock cpu) {
    /// The port with this key in `zoo.cfg`.
    int port(String key) throws IOException {
        var settings = new Properties();
        try (Reader reader = Files.newBufferedReader(config)) {
            settings.load(reader);
        }
        String port = settings.getProperty(key);
        if (port == null) {
            throw new LoadFailure(config + " has no " + key);
        }
        return Integer.parseInt(port);
    }

    /// The port without TLS.
    Endpoint plain() throws IOException {
        return Endpoint.plain(new InetSocketAddress(clients.address().getAddress(), port("clientPort")));
    }

    String connectString() {
        return clients.address().getHostString() + ":" + clients.address().getPort();
    }
}
