package io.quorate.test.server;

import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/// Builds each server's configuration from the test's settings. Uses the same reader as a real server, so
/// system properties apply, too.
final class ServerConfigs {
    /// Keys for the ports, files and members of a real deployment. They are ignored, so a test can use a real
    /// zoo.cfg.
    private static final Pattern DEPLOYMENT_KEYS = Pattern.compile("(server|group|weight)\\.\\d+"
            + "|(admin|metricsProvider|quorum\\.auth|ssl\\.quorum)\\..*|(secureC|c)lientPort(Address)?|data(Log)?Dir"
            + "|dynamicConfigFile|peerType|observerMasterPort|oraclePath|sslQuorum|portUnification");

    private static final Map<String, String> DEFAULTS = Map.of(
            "tickTime", "2000",
            "initLimit", "10",
            "syncLimit", "5",
            "maxClientCnxns", "0",
            "4lw.commands.whitelist", "*",
            "extendedTypesEnabled", "true",
            "znode.container.checkIntervalMs", "1000",
            "znode.container.maxPerMinute", "100000",
            // These two keys limit the size of the in-memory log.
            "snapCount", "10000",
            "snapSizeLimitInKb", "32768");

    private static final String HOLD_KEY = "maxClientHoldMillis";

    /// Tests check what applications do when an election disconnects them, so that is the default.
    private static final Map<String, String> ZOOKEEPER_FAILOVER = Map.of(HOLD_KEY, "0");

    /// The configuration requires quorum and election ports, but they are never opened.
    private static final int QUORUM_PORTS_FROM = 2887;

    private static final int ELECTION_PORTS_FROM = 3887;

    private ServerConfigs() {}

    /// @throws IllegalArgumentException if a real server would not start with these settings
    static ServerConfig of(InProcessServer server, List<InProcessServer> all, TestEnsembleOptions options) {
        var entries = new HashMap<>(options.settings());
        entries.keySet().removeIf(DEPLOYMENT_KEYS.asMatchPredicate());
        Properties system = System.getProperties();
        addDefaults(DEFAULTS, entries, system);
        // As in ZooKeeper, a server whose data a test has deleted votes at once.
        addDefaults(Map.of("healFromPeers", "false"), entries, system);
        if (!options.keepsConnections() && !isSet(HOLD_KEY, entries, system)) {
            addDefaults(ZOOKEEPER_FAILOVER, entries, system);
        }
        // Tests advance the clock by exactly this time.
        addDefaults(Map.of(HOLD_KEY, "5000"), entries, system);
        // A required key; this directory is never opened.
        entries.put("dataDir", "./");
        // Never synchronize a learner from the log on disk: sending a snapshot costs nothing in memory.
        entries.put("snapshotSizeFactor", "-1");
        entries.put("leaderServes", "yes");
        entries.put("clientPort", String.valueOf(server.clients().number()));
        if (options.hasSecurePorts()) {
            entries.put("secureClientPort", String.valueOf(server.clients().secureNumber()));
        }
        if (all.size() > 1 || "false".equalsIgnoreCase(entries.get("standaloneEnabled"))) {
            all.forEach(member -> entries.put("server." + member.id(), line(member)));
        }
        try {
            ServerConfig config = ConfigReader.of(server.id(), entries, system);
            if (server == all.getFirst() && !options.settings().isEmpty()) {
                config.warnings().forEach(ServerConfigs::warn);
            }
            return config;
        } catch (InvalidConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void addDefaults(Map<String, String> defaults, Map<String, String> entries, Properties system) {
        defaults.forEach((key, value) -> {
            if (!isSet(key, entries, system)) {
                entries.put(key, value);
            }
        });
    }

    private static boolean isSet(String key, Map<String, String> entries, Properties system) {
        return entries.containsKey(key) || system.containsKey("zookeeper." + key) || system.containsKey(key);
    }

    private static String line(InProcessServer member) {
        long number = member.id().value();
        return ReservedPort.HOST + ":" + (QUORUM_PORTS_FROM + number) + ":" + (ELECTION_PORTS_FROM + number) + ";"
                + ReservedPort.address(member.clients().number());
    }

    static void warn(String message) {
        System.getLogger("io.quorate.test").log(System.Logger.Level.WARNING, message);
    }
}
