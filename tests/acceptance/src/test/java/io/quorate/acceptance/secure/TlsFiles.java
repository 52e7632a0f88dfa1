package io.quorate.acceptance.secure;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.client.ZKClientConfig;

/// An authority, and a trust store and a server's key store from it.
public record TlsFiles(Authority authority, Path trustStore, Path keyStore) {
    public static TlsFiles in(Path directory) throws Exception {
        var authority = new Authority("authority");
        return new TlsFiles(
                authority,
                authority.publish(directory.resolve("authority.pem")),
                Authority.write(authority.issue("CN=server"), directory.resolve("server.pem")));
    }

    /// The keys of `zoo.cfg` that name the stores for all ports, and `more`.
    public Map<String, String> settings(Map<String, String> more) {
        var settings = new HashMap<>(more);
        for (String prefix : List.of("ssl.", "ssl.quorum.")) {
            settings.put(prefix + "keyStore.location", keyStore.toString());
            settings.put(prefix + "trustStore.location", trustStore.toString());
        }
        return settings;
    }

    /// Writes a key store with a new certificate.
    Path keysOf(String name) throws Exception {
        return Authority.write(authority.issue("CN=" + name), keyStore.resolveSibling(name + ".pem"));
    }

    /// For ZooKeeper's client.
    public ZKClientConfig client(String name) throws Exception {
        var config = new ZKClientConfig();
        config.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.client.secure", "true");
        config.setProperty("zookeeper.ssl.keyStore.location", keysOf(name).toString());
        config.setProperty("zookeeper.ssl.trustStore.location", trustStore.toString());
        return config;
    }
}
