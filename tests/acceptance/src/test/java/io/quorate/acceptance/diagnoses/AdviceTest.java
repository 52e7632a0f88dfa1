package io.quorate.acceptance.diagnoses;

import static io.quorate.acceptance.diagnoses.Reported.advice;
import static io.quorate.acceptance.diagnoses.Reported.awaitEnd;
import static io.quorate.acceptance.diagnoses.Reported.find;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.secure.TlsFiles;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.harness.TcpProxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Causes conditions, does what they advise, and sees them end. The conditions for heap, certificates, counters and
/// lost data are covered by the tests of their runbooks.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class AdviceTest extends OnTestbed {
    private static final Map<String, String> HTTP = Map.of("admin.enableServer", "true");

    private String clients(Member member, Object... arguments) {
        return testbed.quorate("clients", List.of(arguments), "--config", member.config())
                .succeeded();
    }

    @Test
    void missingServersAreStarted() {
        Ensemble ensemble = testbed.ensemble(Flavor.QUORATE).start();
        Member first = ensemble.member(1);
        ensemble.allExcept(first).forEach(Member::stop);

        Eventually.passes(
                "the others are missed",
                () -> assertThat(advice(first, ConditionKind.NOT_SERVING))
                        .containsSubsequence(
                                "The connection with server 2 fails",
                                "The connection with server 3 fails",
                                "Start the missing servers."));
        assertThat(new Diagnoses(testbed, ensemble).run("doctor").out())
                .contains("Start the others")
                .doesNotContain("recover");
        ensemble.member(2).start();
        awaitEnd(first, ConditionKind.NOT_SERVING);

        assertThat(advice(first, ConditionKind.VOTER_MISSING)).contains("Start what is down");
        assertThat(advice(first, ConditionKind.NO_SPARE_VOTER)).startsWith("Bring the other voters back");
        ensemble.member(3).start();
        awaitEnd(first, ConditionKind.VOTER_MISSING, ConditionKind.NO_SPARE_VOTER);
    }

    @Test
    void weightsAreMadeEqual() throws Exception {
        Ensemble ensemble = testbed.ensemble(
                        3, Flavor.QUORATE, Map.of("group.1", "1:2:3", "weight.1", "0", "weight.2", "0"))
                .start();
        assertThat(advice(ensemble.member(3), ConditionKind.NO_SPARE_VOTER)).contains("equal weights");

        ensemble.restartEachWith("weight.1=1\nweight.2=1");
        ensemble.member(3).stop();
        StockClient.createThrough(ensemble.leader(), "/without-3");
        ensemble.start();
        awaitEnd(ensemble.leader(), ConditionKind.NO_SPARE_VOTER);
    }

    @Test
    void aServerThatDoesNotReachTheServingMajorityAdvisesNoRecovery() throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Map.of()).startLedBy(3);
        Member late = ensemble.member(1);
        late.stop();
        ensemble.proxies().partition(List.of(late), ensemble.allExcept(late));
        late.start();

        assertThat(advice(late, ConditionKind.NOT_SERVING)).contains("check the network");
        for (String servers : List.of(late.address(), ensemble.connectString())) {
            assertThat(testbed.quorate("doctor", "--server", servers).out())
                    .contains("not_serving")
                    .doesNotContain("recover");
        }
        ensemble.proxies().heal();
        awaitEnd(late, ConditionKind.NOT_SERVING);
    }

    @Test
    void aBusyClientIsFoundAndLimitedAndTheRulesAreUndone() throws Exception {
        Member server = testbed.standalone(Flavor.QUORATE, HTTP);
        StockClient client = testbed.connect(server);
        client.zk().addAuthInfo("digest", "app:secret".getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < 1_000; i++) {
            client.create("/mine-" + i, CreateMode.EPHEMERAL);
        }
        Eventually.holds("the client is named", () -> {
            for (int i = 0; i < 10_000; i++) {
                client.zk().exists("/missing-" + i, true, (_, _, _, _) -> {}, null);
            }
            return client.zk().exists("/", false) != null
                    && find(server, ConditionKind.CLIENT_LOAD).isPresent();
        });

        assertThat(advice(server, ConditionKind.CLIENT_LOAD)).contains("quorate clients", "limit");
        assertThat(advice(server, ConditionKind.CLIENT_WATCHES)).contains("never removed");
        assertThat(advice(server, ConditionKind.CLIENT_EPHEMERALS)).contains("when their session ends");
        assertThat(clients(server)).contains("digest:app");
        String _ = clients(server, "limit", "digest:app", 10);
        String _ = clients(server, "refuse", "digest:app", "--for", "1d", "--yes");

        assertThat(advice(server, ConditionKind.CLIENT_LIMITED)).contains("quorate clients undo CLIENT");
        assertThat(advice(server, ConditionKind.CLIENT_REFUSED)).contains("quorate clients undo CLIENT");
        assertThat(server.page("/metrics")).containsPattern("condition_active\\{key=\"client_limited\",?} 1");
        assertThat(testbed.quorate("doctor", "--server", server.address()).out())
                .contains("client_limited", "client_refused");
        client.close();
        String _ = clients(server, "undo", "digest:app");
        awaitEnd(
                server,
                ConditionKind.CLIENT_LIMITED,
                ConditionKind.CLIENT_REFUSED,
                ConditionKind.CLIENT_LOAD,
                ConditionKind.CLIENT_WATCHES,
                ConditionKind.CLIENT_EPHEMERALS);
    }

    @Test
    void theLimitOfConnectionsIsRaised() throws Exception {
        Member server = testbed.standalone(Flavor.QUORATE, Map.of("maxClientCnxns", "1"));
        StockClient _ = testbed.connect(server);

        Command.Outcome status = testbed.quorate("status", "--server", server.address());
        assertThat(status.out()).contains("UNKNOWN").doesNotContain("DOWN");
        assertThat(status.err()).contains("maxClientCnxns", "quorate reload");
        assertThat(testbed.quorate("doctor", "--server", server.address()).out())
                .contains("maxClientCnxns");
        assertThat(testbed.quorate("top", "--count", 1, "--server", server.address())
                        .out())
                .contains("maxClientCnxns");

        server.configure("maxClientCnxns=10");
        String _ = testbed.quorate("reload", "--config", server.config()).succeeded();
        assertThat(testbed.quorate("status", "--server", server.address()).succeeded())
                .contains("STANDALONE");
    }

    @Test
    void aHandshakeThatIsCutShortNeedsNoOtherCertificate() throws Exception {
        int port = Ports.reserve();
        TlsFiles files = TlsFiles.in(testbed.directory());
        Member _ = testbed.standalone(
                Flavor.QUORATE,
                files.settings(Map.of(
                        "secureClientPort",
                        Integer.toString(port),
                        "secureClientPortAddress",
                        "127.0.0.1",
                        "ssl.clientAuth",
                        "none")));
        Path client = Files.writeString(
                testbed.directory().resolve("client.properties"),
                "zookeeper.client.secure=true\nzookeeper.ssl.trustStore.location=" + files.trustStore());
        TcpProxy proxy = testbed.closing(TcpProxy.to(port));
        proxy.stall();
        var status = CompletableFuture.supplyAsync(
                () -> testbed.quorate("status", "--server", proxy.address(), "--client-configuration", client));

        Eventually.holds("the handshake has begun", () -> proxy.acceptedCount() > 0);
        proxy.disconnect();
        proxy.heal();

        assertThat(status.get().succeeded()).contains("STANDALONE");
    }
}
