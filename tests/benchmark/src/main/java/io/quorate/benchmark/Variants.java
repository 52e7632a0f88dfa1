package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A variant is a value of `--with`: settings with which a server is measured once more, to find their cost.
final class Variants {
    private static final String PROMETHEUS =
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider,"
                    + "metricsProvider.httpPort";

    /// The features that operators usually enable.
    static final List<String> OPERATIONAL_FEATURES =
            List.of(PROMETHEUS, "audit.enable=true", "audit.enable=true,audit.reads=true", "secureClientPort");

    /// The names of the workloads that these features affect.
    static final List<String> AFFECTED_WORKLOADS = List.of("get-50x20", "get-1", "set-50x20", "sessions-20");

    /// ZooKeeper would silently ignore these keys. Its Prometheus provider is in a separate jar.
    private static final Set<String> QUORATE_ONLY = Set.of(
            "metricsProvider.className",
            "audit.reads",
            "console.changes",
            "extensionOperations",
            "hardened",
            "linearizableReads",
            "slowRequestMillis");

    private Variants() {}

    /// The label in tables: a short name, or else the settings themselves.
    static String displayName(String variant) {
        return switch (variant) {
            case PROMETHEUS -> "port for Prometheus";
            case "audit.enable=true" -> "audit log";
            case "audit.enable=true,audit.reads=true" -> "audit log with reads";
            case "secureClientPort" -> "TLS";
            default -> "`" + variant + "`";
        };
    }

    /// The name of a server with these settings.
    static String name(String plain, String variant) {
        return plain + " with " + variant;
    }

    /// Empty if the server does not support the settings.
    static Optional<ServerUnderTest> of(ServerUnderTest plain, String variant) {
        List<String> settings = List.of(variant.split(",", -1));
        String name = name(plain.name(), variant);
        return switch (plain) {
            case ServerUnderTest.Quorate ours -> Optional.of(new ServerUnderTest.Quorate(name, ours.home(), settings));
            case ServerUnderTest.Apache apache ->
                settings.stream().anyMatch(setting -> QUORATE_ONLY.contains(setting.split("=", 2)[0]))
                        ? Optional.empty()
                        : Optional.of(new ServerUnderTest.Apache(name, apache.libraries(), settings));
            case ServerUnderTest.Floor _, ServerUnderTest.Etcd _ -> Optional.empty();
        };
    }
}
