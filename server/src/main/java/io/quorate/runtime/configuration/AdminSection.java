package io.quorate.runtime.configuration;

import io.quorate.model.HostPort;
import io.quorate.runtime.configuration.ServerConfig.Admin;
import io.quorate.runtime.configuration.ServerConfig.MetricsPort;
import io.quorate.runtime.configuration.ServerConfig.SnapshotCommands;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Reads the keys of the admin server and of the metrics ports.
record AdminSection(ConfigValues values) {
    /// By default, the admin server is not reachable from other machines.
    private static final String DEFAULT_HOST = "127.0.0.1";

    private static final String DEFAULT_PROVIDER = "org.apache.zookeeper.metrics.impl.DefaultMetricsProvider";
    private static final String NULL_PROVIDER = "org.apache.zookeeper.metrics.impl.NullMetricsProvider";
    private static final String PROMETHEUS_PROVIDER =
            "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";

    private static final int DEFAULT_PORT = 8080;
    private static final int DEFAULT_METRICS_PORT = 7000;

    Admin read() throws InvalidConfigException {
        return new Admin(
                enabled(),
                values.property("admin.serverAddress", DEFAULT_HOST),
                port("admin.serverPort", DEFAULT_PORT),
                commandsPath(),
                values.propertyFlag("console.changes", false),
                snapshots(),
                TlsSection.ofAdmin(values),
                token(),
                metrics());
    }

    /// ZooKeeper recognizes only `false`. Here `no`, `off` and `0` also disable the server, as the operator intends.
    private boolean enabled() {
        String key = "admin.enableServer";
        String value = values.property(key, "true").toLowerCase(Locale.ROOT);
        boolean off = List.of("false", "no", "off", "0").contains(value);
        if (!off && !value.equals("true")) {
            values.warn(ConfigValues.invalidValue(key, value, "true or false") + ". Using true, as ZooKeeper does.");
        }
        return !off;
    }

    private SnapshotCommands snapshots() {
        SnapshotCommands defaults = SnapshotCommands.USUAL;
        int intervalMillis = values.propertyAtLeast(
                0,
                "admin.rateLimiterIntervalInMS",
                (int) defaults.interval().toMillis(),
                "milliseconds between two calls, or 0 for no limit");
        return new SnapshotCommands(
                values.propertyFlag("admin.snapshot.enabled", defaults.mayTake()),
                values.propertyFlag("admin.restore.enabled", defaults.mayRestore()),
                Duration.ofMillis(intervalMillis));
    }

    private @Nullable Path token() {
        String path = values.property("admin.tokenPath");
        if (path != null) {
            return Path.of(path);
        }
        String data = values.text("dataDir");
        return data != null && values.propertyFlag("hardened", false) ? Path.of(data, "admin.token") : null;
    }

    private String commandsPath() throws InvalidConfigException {
        String path = values.property("admin.commandURL", "/commands").replaceAll("/+$", "");
        if (!path.startsWith("/")) {
            throw InvalidConfigException.badValue("admin.commandURL", path, "a path such as /commands");
        }
        return path;
    }

    /// ZooKeeper's Prometheus provider needs its own port. Its other providers only collect metrics for `mntr`,
    /// which this server always does.
    private List<MetricsPort> metrics() throws InvalidConfigException {
        String key = "metricsProvider.className";
        String provider = values.property(key, DEFAULT_PROVIDER);
        if (!provider.endsWith("PrometheusMetricsProvider")) {
            if (!provider.equals(DEFAULT_PROVIDER) && !provider.equals(NULL_PROVIDER)) {
                checkClass(key, provider);
                values.warn(
                        key + "=" + provider + " is a class for Apache ZooKeeper and has no effect: mntr and /metrics"
                                + " show all metrics.");
            }
            return List.of();
        }
        return metricsPorts();
    }

    /// Returns the HTTP port, the HTTPS port, or both. If both keys name the same port, it accepts both protocols.
    private List<MetricsPort> metricsPorts() throws InvalidConfigException {
        String host = values.property("metricsProvider.httpHost", "0.0.0.0");
        boolean withJvm = values.propertyFlag("metricsProvider.exportJvmInfo", true);
        String plainKey = "metricsProvider.httpPort";
        String secureKey = "metricsProvider.httpsPort";
        if (isUnset(secureKey)) {
            int port = isUnset(plainKey) ? DEFAULT_METRICS_PORT : port(plainKey, DEFAULT_METRICS_PORT);
            return List.of(new MetricsPort(host, port, withJvm, null));
        }
        int secure = port(secureKey, DEFAULT_METRICS_PORT);
        boolean hasPlain = !isUnset(plainKey);
        int plain = hasPlain ? port(plainKey, DEFAULT_METRICS_PORT) : secure;
        boolean unified = hasPlain && plain == secure;
        MetricsPort encrypted = new MetricsPort(host, secure, withJvm, TlsSection.ofMetrics(values, secure, unified));
        return plain == secure ? List.of(encrypted) : List.of(new MetricsPort(host, plain, withJvm, null), encrypted);
    }

    /// ZooKeeper uses -1 for "no port".
    private boolean isUnset(String key) {
        return values.property(key, "-1").equals("-1");
    }

    /// As in ZooKeeper, the server does not start if the metrics provider class is missing.
    private static void checkClass(String key, String name) throws InvalidConfigException {
        try {
            Class.forName(name, false, AdminSection.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            throw new InvalidConfigException("metrics provider class was not found: " + key + "=" + name + "; expected "
                    + PROMETHEUS_PROVIDER + " or " + DEFAULT_PROVIDER);
        }
    }

    private int port(String key, int defaultPort) throws InvalidConfigException {
        String expected = "a port from 1 to 65535, or 0 for any free port";
        int port = values.propertyNumber(key, defaultPort, 0, expected);
        if (port > HostPort.MAX_PORT && enabled()) {
            throw InvalidConfigException.badValue(key, String.valueOf(port), expected);
        }
        return port;
    }
}
