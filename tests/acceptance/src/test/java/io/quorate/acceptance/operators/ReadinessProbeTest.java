package io.quorate.acceptance.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the chart's readiness probe against real servers. Kubernetes puts its output into the pod's events. Needs helm.
final class ReadinessProbeTest extends OnTestbed {
    private static Probe render(String values) {
        String text = Command.of(
                        "helm",
                        "template",
                        "a",
                        "../../dist/packaging/helm/quorate",
                        "--kube-version=1.28.0",
                        "--show-only=templates/servers.yaml",
                        "--set=" + values)
                .run()
                .succeeded();
        var servers = (StatefulSet) Manifests.parse(text).stream()
                .filter(StatefulSet.class::isInstance)
                .findAny()
                .orElseThrow();
        return servers.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getReadinessProbe();
    }

    private static Command probeOf(Member member) {
        return Command.of(render("containerPorts.adminServer=" + member.adminPort())
                .getExec()
                .getCommand());
    }

    @Test
    void aServerThatWaitsNamesTheCommandAndWhatEachSideHolds() throws Exception {
        Member other = testbed.standalone(Flavor.QUORATE, Map.of());
        StockClient.createThrough(other, "/other");
        other.stop();

        Ensemble ensemble = testbed.ensemble(3, Map.of("admin.enableServer", "true"));
        Member serving = ensemble.member(1);
        serving.start();
        ensemble.member(2).start();
        serving.awaitServing();
        StockClient.createThrough(serving, "/served");
        serving.awaitAdminServer();
        assertThat(probeOf(serving).run().succeeded()).isEmpty();

        Member waiting = ensemble.member(3);
        Command probe = probeOf(waiting);
        assertThat(probe.run().exitCode()).as("a closed port").isNotZero();

        waiting.setDirectories(other.dataDirectory(), other.dataDirectory());
        waiting.start();
        Eventually.passes("the probe names the command", () -> {
            Command.Outcome outcome = probe.run();
            assertThat(outcome.exitCode()).isNotZero();
            assertThat(outcome.out())
                    .startsWith("not ready\n")
                    .containsSubsequence("znodes", "znodes", "quorate rejoin 3");
        });
    }

    @Test
    @Tag("long")
    void anEmptyMajorityNamesTheMissingVoter() {
        Ensemble ensemble = testbed.ensemble(3, Map.of("admin.enableServer", "true", "firstElection", "all"));
        ensemble.member(1).start();
        ensemble.member(2).start();
        Command probe = probeOf(ensemble.member(1));

        Eventually.passes(
                "the probe names the voter",
                () -> assertThat(probe.run().out()).contains("Start the missing voters (3)"));
    }

    @Test
    void aHandlerInTheValuesReplacesTheScript() {
        Probe probe = render("readinessProbe.httpGet.path=/ready,readinessProbe.httpGet.port=admin");

        assertThat(probe.getHttpGet().getPath()).isEqualTo("/ready");
        assertThat(probe.getExec()).isNull();
    }
}
