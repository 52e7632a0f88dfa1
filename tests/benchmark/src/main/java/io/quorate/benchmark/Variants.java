package io.quorate.benchmark;

import io.quorate.benchmark.ensemble.Candidate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Servers that take part once more with other settings, to see what these cost. A variant is what `--with` is given.
final class Variants {
    private static final String PROMETHEUS =
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider,"
                    + "metricsProvider.httpPort";

    /// What operators switch on.
    static final List<String> OF_OPERATION =
            List.of(PROMETHEUS, "audit.enable=true", "audit.enable=true,audit.reads=true", "secureClientPort");

    /// The workloads that feel it, as `--only` names them.
    static final List<String> WORK = List.of("get-50x20", "get-1", "set-50x20", "sessions-20");

    /// Apache's servers would take these without a word, and do nothing; its metrics come in a jar of their own.
    private static final Set<String> ONLY_OURS = Set.of(
            "metricsProvider.className",
            "audit.reads",
            "console.changes",
            "extensionOperations",
            "hardened",
            "linearizableReads",
            "slowRequestMillis",
            "watchHistoryBytes");

    private Variants() {}

    /// In a table for people: a name, or the settings if they have none.
    static String shown(String variant) {
        return switch (variant) {
            case PROMETHEUS -> "port for Prometheus";
            case "audit.enable=true" -> "audit log";
            case "audit.enable=true,audit.reads=true" -> "audit log with reads";
            case "secureClientPort" -> "TLS";
            default -> "`" + variant + "`";
        };
    }

    /// What the candidate is called that differs from another by these settings.
    static String name(String plain, String variant) {
        return plain + " with " + variant;
    }

    /// Nothing if the server does not know such settings.
    static Optional<Candidate> of(Candidate plain, String variant) {
        List<String> settings = List.of(variant.split(",", -1));
        String name = name(plain.name(), variant);
        return switch (plain) {
            case Candidate.Quorate ours -> Optional.of(new Candidate.Quorate(name, ours.home(), settings));
            case Candidate.Apache apache ->
                settings.stream().anyMatch(setting -> ONLY_OURS.contains(setting.split("=", 2)[0]))
                        ? Optional.empty()
                        : Optional.of(new Candidate.Apache(name, apache.libraries(), settings));
            case Candidate.Floor _ -> Optional.empty();
        };
    }
}
