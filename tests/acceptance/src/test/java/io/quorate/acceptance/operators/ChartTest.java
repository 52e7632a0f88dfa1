package io.quorate.acceptance.operators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorate.harness.Command;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the chart renders with other values than its defaults, which {@link KubernetesTest} covers. Needs helm.
@Tag("long")
final class ChartTest {
    private static final String CHART = "../../dist/packaging/helm/quorate";
    private static final String ALL = "tls.clientSecret=c,tls.quorumSecret=q,networkPolicy.enabled=true,"
            + "backup.claim=b,backup.maintenance=true,monitoring.podMonitor=true,monitoring.alertRules=true,"
            + "oneServerPerNode=false,env.A=1,podAnnotations.a=b,config.snapCount=5000000";

    @BeforeAll
    static void needHelm() {
        assumeTrue(
                Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "helm"))),
                "helm is not installed");
    }

    private static Command.Outcome helm(String release, String values) {
        return Command.of("helm", "template", release, CHART, "--set", values).run();
    }

    private static List<JsonNode> render(String release, String values) throws IOException {
        try (var documents = Manifests.YAML
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(helm(release, values).succeeded())) {
            return documents.readAll();
        }
    }

    private static JsonNode only(List<JsonNode> documents, String kind) {
        return documents.stream()
                .filter(document -> document.path("kind").asText().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    private static StatefulSet servers(List<JsonNode> documents) throws IOException {
        return Manifests.YAML.treeToValue(only(documents, "StatefulSet"), StatefulSet.class);
    }

    @Test
    void twoReleasesShareNoNameAndNoSelector() throws IOException {
        List<String> names = new ArrayList<>();
        for (String release : List.of("a", "b")) {
            List<JsonNode> documents = render(release, ALL);
            documents.forEach(document -> names.add(document.get("kind") + " " + document.at("/metadata/name")));
            assertThat(documents.stream().flatMap(document -> document.findValues("matchLabels").stream()))
                    .isNotEmpty()
                    .allMatch(selector -> selector.toString().contains("\"" + release + "-quorate\""));
        }
        assertThat(names).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void anotherNumberOfServersRestartsNoneButAnotherSettingDoes() throws IOException {
        var pod = servers(render("a", ALL)).getSpec().getTemplate();
        assertThat(servers(render("a", ALL + ",replicas=5")).getSpec().getTemplate())
                .isEqualTo(pod);
        assertThat(servers(render("a", ALL + ",config.tickTime=1000")).getSpec().getTemplate())
                .isNotEqualTo(pod);
    }

    @Test
    void theFifthServerIsATemporaryVoterWithTlsOnly(@TempDir Path data) throws Exception {
        JsonNode map = only(render("a", ALL + ",replicas=5,config.tickTime=1000"), "ConfigMap");
        String text = Objects.requireNonNull(
                Manifests.YAML.treeToValue(map, ConfigMap.class).getData().get("zoo.cfg"));
        Path file = Files.writeString(data.resolve("zoo.cfg"), text.replace("=/data", "=" + data));
        Files.writeString(data.resolve("myid"), "5");

        ServerConfig config = ConfigReader.read(List.of(file.toString()), new Properties());

        assertThat(config.warnings()).isEmpty();
        assertThat(config.timing().tickMillis()).isEqualTo(1000);
        assertThat(config.selfManagement().temporary())
                .isEqualTo(config.membership().own());
        assertThat(config.clients().port()).isNegative();
        assertThat(Objects.requireNonNull(config.clientTls()).port()).isEqualTo(2281);
        assertThat(Objects.requireNonNull(config.peerTls()).encrypted()).isTrue();
    }

    @Test
    void theAlertRulesAreThoseOfTheArchive() throws IOException {
        assertThat(only(render("a", ALL), "PrometheusRule").get("spec"))
                .isEqualTo(Manifests.YAML.readTree(
                        Files.readString(Path.of("../../dist/src/main/monitoring/alerts.yml"))));
    }

    @Test
    void invalidValuesAreRejectedByName() {
        for (String value : List.of("replicas=4", "replicaCount=5", "config.dataDir=/x", "backup.maintenance=true")) {
            Command.Outcome outcome = helm("a", value);
            assertThat(outcome.exitCode()).isNotZero();
            assertThat(outcome.err()).contains(value.substring(0, value.indexOf('=')));
        }
    }
}
