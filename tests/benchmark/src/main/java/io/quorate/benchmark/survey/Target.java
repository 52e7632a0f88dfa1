package io.quorate.benchmark.survey;

import io.quorate.benchmark.ensemble.CpuClock;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.load.Endpoint;
import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/// A running server.
///
/// @param config its `zoo.cfg`
/// @param settings as at the start: a reconfiguration removes `clientPort` from the file
/// @param cpu the CPU time of all servers of its ensemble
record Target(Product product, Endpoint clients, Path config, Properties settings, CpuClock cpu) {
    static Target of(Product product, Ensemble ensemble) throws IOException {
        Endpoint leader = ensemble.leader();
        var settings = new Properties();
        try (Reader reader = Files.newBufferedReader(ensemble.config(leader))) {
            settings.load(reader);
        }
        return new Target(product, leader, ensemble.config(leader), settings, new CpuClock(ensemble.processes()));
    }

    /// The port with this key in `zoo.cfg`.
    int port(String key) {
        return Integer.parseInt(settings.getProperty(key, ""));
    }

    /// The port without TLS.
    Endpoint plain() {
        return Endpoint.plain(new InetSocketAddress(clients.address().getAddress(), port("clientPort")));
    }

    String connectString() {
        return clients.address().getHostString() + ":" + clients.address().getPort();
    }
}
