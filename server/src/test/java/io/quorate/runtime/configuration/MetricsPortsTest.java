package io.quorate.runtime.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.configuration.ServerConfig.MetricsPort;
import io.quorate.transport.tls.TlsSettings.Proof;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Prometheus is served over HTTP, over HTTPS, or both, as by ZooKeeper 3.10.
class MetricsPortsTest {
    private static final String PROMETHEUS = """
            clientPort=0
            metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
            """;
    private static final String KEYS = "metricsProvider.ssl.keyStore.location=server.p12\n";
    private static final String TRUST = "metricsProvider.ssl.trustStore.location=monitors.pem\n";

    @TempDir
    Path directory;

    private ServerConfig read(String settings) throws Exception {
        return TestConfigs.read(directory, PROMETHEUS + settings, new Properties());
    }

    private List<MetricsPort> ports(String settings) throws Exception {
        return read(settings).admin().metrics();
    }

    private static Proof proof(MetricsPort port) {
        return Objects.requireNonNull(port.tls()).settings().proof();
    }

    @Test
    void httpsNeedsHttpsPort() throws Exception {
        assertThat(ports("")).containsExactly(new MetricsPort("0.0.0.0", 7000, true, null));
        assertThat(ports("metricsProvider.httpPort=7001\nmetricsProvider.httpsPort=-1\n"))
                .containsExactly(new MetricsPort("0.0.0.0", 7001, true, null));
    }

    @Test
    void httpsAloneAsksForCertificates() throws Exception {
        List<MetricsPort> ports = ports("metricsProvider.httpsPort=7443\n" + KEYS + TRUST);
        assertThat(ports).extracting(MetricsPort::port).containsExactly(7443);
        assertThat(proof(ports.getFirst())).isEqualTo(Proof.NEED);
        assertThatThrownBy(() -> ports("metricsProvider.httpsPort=7443\n" + KEYS))
                .hasMessageContaining("metricsProvider.ssl.trustStore.location")
                .hasMessageContaining("metricsProvider.ssl.need.client.auth=false");
    }

    @Test
    void onePortServesHttpAndHttps() throws Exception {
        String open = "metricsProvider.ssl.need.client.auth=false\nmetricsProvider.ssl.want.client.auth=false\n" + KEYS;
        List<MetricsPort> one = ports("metricsProvider.httpPort=7443\nmetricsProvider.httpsPort=7443\n" + open);
        assertThat(one).hasSize(1);
        assertThat(proof(one.getFirst())).isEqualTo(Proof.NONE);
        assertThat(Objects.requireNonNull(one.getFirst().tls()).alsoPlain()).isTrue();

        List<MetricsPort> two = ports("metricsProvider.httpPort=7000\nmetricsProvider.httpsPort=7443\n" + open);
        assertThat(two).extracting(MetricsPort::port).containsExactly(7000, 7443);
        assertThat(Objects.requireNonNull(two.getLast().tls()).alsoPlain()).isFalse();
    }

    @Test
    void ignoredProviderKeysAreReported() throws Exception {
        assertThat(read("metricsProvider.httpVersion=11\n").warnings())
                .anyMatch(warning -> warning.contains("metricsProvider.httpVersion"));
    }
}
