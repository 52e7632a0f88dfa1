package io.quorate.acceptance.operators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.quorate.runtime.Version;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// The manifests are valid, and consistent with each other, with the chart and with the server's configuration.
final class KubernetesTest {
    private static final Path FOLDER = Path.of("../../dist/packaging/kubernetes");
    private static final Path CHART = Path.of("../../dist/packaging/helm/quorate");

    private final List<HasMetadata> all = new ArrayList<>();
    private JsonNode kustomization;

    @BeforeEach
    void read() throws IOException {
        kustomization = Manifests.document(Files.readString(FOLDER.resolve("kustomization.yaml")));
        for (JsonNode resource : kustomization.get("resources")) {
            // ChartTest examines the policy, for which these tests have no model.
            if (!resource.asString().equals("network-policy.yaml")) {
                all.addAll(Manifests.parse(Files.readString(FOLDER.resolve(resource.asString()))));
            }
        }
    }

    private <T> Stream<T> of(Class<T> kind) {
        return all.stream().filter(kind::isInstance).map(kind::cast);
    }

    private StatefulSet servers() {
        return of(StatefulSet.class).findAny().orElseThrow();
    }

    private Map<String, String> labels() {
        return servers().getSpec().getTemplate().getMetadata().getLabels();
    }

    private PodSpec pod() {
        return servers().getSpec().getTemplate().getSpec();
    }

    private Container container() {
        return pod().getContainers().getFirst();
    }

    private Map<String, Integer> ports() {
        return container().getPorts().stream()
                .collect(Collectors.toMap(ContainerPort::getName, ContainerPort::getContainerPort));
    }

    @Test
    void unknownFieldsAndWrongTypesAreRejected() throws IOException {
        String text = Files.readString(FOLDER.resolve("servers.yaml"));
        assertThatThrownBy(() -> Manifests.parse(text.replace("replicas:", "replicas_:")))
                .hasMessageContaining("replicas_");
        assertThatThrownBy(() -> Manifests.parse(text.replace("replicas: 3", "replicas: three")))
                .hasMessageContaining("three");
        assertThatThrownBy(() -> Manifests.parse(text.replace("serviceName: quorate-servers", "serviceName: 7")))
                .hasMessageContaining("serviceName");
    }

    @Test
    void everySelectorFindsTheServers() {
        List<Map<String, String>> selectors = new ArrayList<>();
        selectors.add(servers().getSpec().getSelector().getMatchLabels());
        of(Service.class).forEach(service -> selectors.add(service.getSpec().getSelector()));
        of(PodDisruptionBudget.class)
                .forEach(budget -> selectors.add(budget.getSpec().getSelector().getMatchLabels()));
        var apart = pod().getAffinity().getPodAntiAffinity();
        Stream.concat(
                        apart.getRequiredDuringSchedulingIgnoredDuringExecution().stream(),
                        apart.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                                .map(WeightedPodAffinityTerm::getPodAffinityTerm))
                .map(PodAffinityTerm::getLabelSelector)
                .forEach(selector -> selectors.add(selector.getMatchLabels()));
        assertThat(selectors)
                .hasSize(6)
                .doesNotContain(Map.of())
                .allSatisfy(selector -> assertThat(labels()).containsAllEntriesOf(selector));
    }

    @Test
    void servicesAndProbesLeadToPortsThatThereAre() {
        assertThat(of(Service.class).flatMap(service -> service.getSpec().getPorts().stream()))
                .isNotEmpty()
                .allSatisfy(port ->
                        assertThat(ports()).containsEntry(port.getTargetPort().getStrVal(), port.getPort()));
        assertThat(Stream.of(container().getStartupProbe(), container().getLivenessProbe())
                        .map(Probe::getHttpGet))
                .allSatisfy(page -> assertThat(page.getPort().getStrVal()).isEqualTo("admin"))
                .extracting(page -> page.getPath())
                .containsExactly("/live", "/live");
        assertThat(container().getReadinessProbe().getExec().getCommand().getLast())
                .contains("/dev/tcp/127.0.0.1/" + ports().get("admin") + " ");
    }

    @Test
    void theChartHasTheAlertRulesAndTheVersionOfTheBuild() throws IOException {
        assertThat(CHART.resolve("files/alerts.yml").toRealPath())
                .isEqualTo(Path.of("../../dist/src/main/monitoring/alerts.yml").toRealPath());
        JsonNode chart = Manifests.document(Files.readString(CHART.resolve("Chart.yaml")));
        assertThat(List.of(
                        chart.get("version").asString(), chart.get("appVersion").asString()))
                .containsOnly(Version.current().number());
    }

    /// Kubernetes rejects a change of these fields, so they stay as release 0.2.0 has them.
    @Test
    void theManifestsCanBeAppliedOverAnEarlierInstallation() {
        var spec = servers().getSpec();
        assertThat(servers().getMetadata().getName()).isEqualTo("quorate");
        assertThat(spec.getServiceName()).isEqualTo("quorate-servers");
        assertThat(spec.getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(Manifests.JSON.<JsonNode>valueToTree(spec.getSelector()))
                .hasToString("{\"matchLabels\":{\"app.kubernetes.io/name\":\"quorate\"}}");
        assertThat(spec.getVolumeClaimTemplates()).singleElement().satisfies(claim -> {
            assertThat(Manifests.JSON.<JsonNode>valueToTree(claim.getMetadata()))
                    .hasToString("{\"name\":\"data\"}");
            assertThat(Manifests.JSON.<JsonNode>valueToTree(claim.getSpec()))
                    .hasToString("{\"accessModes\":[\"ReadWriteOnce\"],"
                            + "\"resources\":{\"requests\":{\"storage\":\"10Gi\"}}}");
        });
    }

    @Test
    void aDrainNeedsNoOptionAndAPodMayWaitForTheQuorum() throws IOException {
        assertThat(pod().getVolumes()).extracting(Volume::getEmptyDir).containsOnlyNulls();
        assertThat(Files.readAllLines(FOLDER.resolve("zoo.cfg"))).contains("stopKeepsQuorum=true");
        assertThat(pod().getTerminationGracePeriodSeconds()).isGreaterThan(3600);
        // A server that hangs must not get that time.
        assertThat(container().getLivenessProbe().getTerminationGracePeriodSeconds())
                .isLessThan(60);
    }

    /// A collection writes to the file of the JVM's counters and to a GC log while all threads stand still.
    @Test
    void theJvmDoesNotWaitForTheDataVolume() {
        assertThat(container().getCommand().getLast()).contains("-XX:+PerfDisableSharedMem", "-Xlog:async");
    }

    @Test
    void whatIsMountedExists() {
        List<String> volumes = Stream.concat(
                        pod().getVolumes().stream().map(Volume::getName),
                        servers().getSpec().getVolumeClaimTemplates().stream()
                                .map(claim -> claim.getMetadata().getName()))
                .toList();
        assertThat(container().getVolumeMounts())
                .extracting(VolumeMount::getName)
                .hasSameElementsAs(volumes);
        JsonNode generated = kustomization.get("configMapGenerator").get(0);
        assertThat(pod().getVolumes())
                .filteredOn(volume -> volume.getConfigMap() != null)
                .singleElement()
                .satisfies(volume -> assertThat(volume.getConfigMap().getName())
                        .isEqualTo(generated.get("name").asString()));
        assertThat(generated.get("files").get(0).asString()).isEqualTo("zoo.cfg");
    }

    @Test
    void eachPodIsAServerOfTheConfiguration(@TempDir Path data) throws Exception {
        String text = Files.readString(FOLDER.resolve("zoo.cfg"));
        Path file = Files.writeString(data.resolve("zoo.cfg"), text.replace("=/data", "=" + data));
        Service names = of(Service.class)
                .filter(service -> "None".equals(service.getSpec().getClusterIP()))
                .findAny()
                .orElseThrow();
        assertThat(servers().getSpec().getServiceName())
                .isEqualTo(names.getMetadata().getName());
        int first = servers().getSpec().getOrdinals().getStart();
        for (int ordinal = first; ordinal < first + servers().getSpec().getReplicas(); ordinal++) {
            Files.writeString(data.resolve("myid"), Integer.toString(ordinal));
            ServerConfig config = ConfigReader.read(List.of(file.toString()), new Properties());
            assertThat(config.warnings()).isEmpty();
            assertThat(config.membership().ensemble().voters())
                    .isEqualTo(servers().getSpec().getReplicas());
            assertThat(config.membership().own().address().host())
                    .isEqualTo(servers().getMetadata().getName() + "-" + ordinal + "."
                            + names.getMetadata().getName());
            assertThat(Map.of(
                            "client", config.clients().port(),
                            "quorum", config.membership().own().address().quorumPort(),
                            "election", config.membership().own().address().electionPort(),
                            "admin", config.admin().port(),
                            "metrics",
                                    Objects.requireNonNull(config.admin().metrics())
                                            .getFirst()
                                            .port()))
                    .isEqualTo(ports());
        }
    }
}
