package io.quorate.acceptance.differential;

import java.util.HashMap;
import java.util.Map;

/// The configuration of both servers.
enum ServerProfile {
    DEFAULT(100),
    /// TTL znodes and hard quotas. Scripts send one request at a time, as ZooKeeper's quota check ignores requests
    /// in flight.
    EXTENDED(40),
    /// Clients must authenticate with `digest` first, and with the right name if they use `ensemble`.
    AUTH_REQUIRED(16);

    private final int percent;

    ServerProfile(int percent) {
        this.percent = percent;
    }

    /// Scales the number of scripts for the default settings; at least one.
    int scripts(int usual) {
        return Math.max(1, usual * percent / 100);
    }

    Map<String, String> settings() {
        Map<String, String> all = new HashMap<>(Map.of(
                "tickTime",
                "100",
                "minSessionTimeout",
                "200",
                "forceSync",
                "no",
                "DigestAuthenticationProvider.superDigest",
                ServerUnderTest.SUPER_DIGEST));
        // Containers and znodes with a TTL would be deleted by one server earlier than by the other.
        all.put("znode.container.checkIntervalMs", "86400000");
        switch (this) {
            case DEFAULT -> {}
            case EXTENDED -> {
                all.put("extendedTypesEnabled", "true");
                all.put("enforceQuota", "true");
            }
            case AUTH_REQUIRED -> {
                all.put("enforce.auth.enabled", "true");
                all.put("enforce.auth.schemes", "digest,ensemble");
                all.put("authProvider.1", "org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider");
                all.put("ensembleAuthName", "blue,azure");
            }
        }
        return all;
    }
}
