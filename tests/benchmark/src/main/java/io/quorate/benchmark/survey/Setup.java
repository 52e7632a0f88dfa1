package io.quorate.benchmark.survey;

import io.quorate.benchmark.ensemble.CpuClock;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/// The servers that a feature needs. A setting that makes ZooKeeper's other work more expensive has its own servers.
enum Setup {
    PLAIN,
    TLS("secureClientPort", "secureClientPortAddress=127.0.0.1"),
    /// In FIPS mode, ZooKeeper rejects DIGEST-MD5.
    SASL("authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider", "fips-mode=false"),
    PROMETHEUS(
            "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
            "metricsProvider.httpHost=127.0.0.1",
            "metricsProvider.httpPort"),
    BACKUP("admin.snapshot.enabled=true", "admin.restore.enabled=true", "admin.rateLimiterIntervalInMS=0"),
    /// Three servers. The clients connect to the leader.
    ENSEMBLE("reconfigEnabled=true");

    /// The super user, and the SASL login.
    static final String USER = "super";

    static final String PASSWORD = "survey";

    private static final List<String> COMMON = List.of(
            "4lw.commands.whitelist=*",
            "extendedTypesEnabled=true",
            "admin.enableServer=true",
            "admin.serverAddress=127.0.0.1",
            "maxSessionTimeout=" + Session.TIMEOUT_MILLIS,
            "DigestAuthenticationProvider.superDigest=" + USER + ":tQ04yuFsAP5OX1cUYDcJnWPfZLI=");

    private static final String JAAS = """
            Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_%s="%s"; };
            """.formatted(USER, PASSWORD);

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> settings;

    Setup(String... settings) {
        this.settings = List.of(settings);
    }

    Ensemble start(Product product, ServerProcesses processes) throws IOException {
        var lines = new ArrayList<>(COMMON);
        lines.addAll(settings);
        var options = new ArrayList<>(List.of(CpuClock.JVM_OPTION));
        if (this == SASL) {
            options.add("-Djava.security.auth.login.config=" + Files.writeString(processes.newPath("jaas"), JAAS));
        }
        EnsembleSpec spec = this == ENSEMBLE ? EnsembleSpec.ENSEMBLE : EnsembleSpec.STANDALONE;
        return Ensemble.start(product.server(lines), spec, options, processes);
    }
}
