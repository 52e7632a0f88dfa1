package io.quorate.acceptance.diagnoses;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.DataFiles;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.migration.PlanCommands;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A healthy ensemble of any supported shape raises nothing.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class HealthyEnsemblesTest extends OnTestbed {
    private static final Map<String, String> HTTP =
            Map.of("admin.enableServer", "true", "admin.serverAddress", "127.0.0.1");

    /// Longer than any condition takes to begin.
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(11);

    private Diagnoses start(Ensemble ensemble, String lines) throws IOException {
        for (Member member : ensemble.members()) {
            member.configure(lines);
            member.start();
        }
        var diagnoses = new Diagnoses(testbed, ensemble);
        diagnoses.awaitInSync();
        return diagnoses;
    }

    private static boolean areHealthy(List<Member> members) throws IOException {
        for (Member member : members) {
            assertThat(member.page("/health")).containsIgnoringWhitespaces("\"status\":\"ok\"", "\"conditions\":[]");
        }
        return true;
    }

    private static void assertNoConditions(List<Member> members) {
        Eventually.stays("there is no condition", LONGEST_DELAY, () -> areHealthy(members));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4lw.commands.whitelist=srvr",
                "leaderServes=no",
                "leaderServes=no\n4lw.commands.whitelist=srvr",
                "readonlymode.enabled=true",
                "group.1=1:2:3\nweight.1=2\nweight.2=2\nweight.3=3"
            })
    void threeVoters(String lines) throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.QUORATE, HTTP).asProcesses();
        Diagnoses diagnoses = start(ensemble, lines);

        assertNoConditions(ensemble.members());
        diagnoses.assertSilence();
    }

    @Test
    void withAnObserver() throws Exception {
        Ensemble ensemble =
                testbed.ensemble(new Ensemble.Plan(Collections.nCopies(4, Flavor.QUORATE), 4, Set.of(4)), HTTP);
        Diagnoses diagnoses = start(ensemble, "");

        assertNoConditions(ensemble.members());
        diagnoses.assertSilence();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void mixedWithZooKeeper(int leader) {
        Ensemble ensemble = testbed.ensemble(List.of(Flavor.QUORATE, Flavor.QUORATE, Flavor.APACHE), HTTP)
                .startLedBy(leader);
        var diagnoses = new Diagnoses(testbed, ensemble);
        diagnoses.awaitInSync();

        assertNoConditions(ensemble.allExcept(ensemble.member(3)));
        diagnoses.assertRoles();
        assertThat(diagnoses.run("doctor").succeeded()).contains("different versions", "Nothing is wrong");
    }

    @ParameterizedTest
    @CsvSource({"false,yes", "true,yes", "true,no"})
    void fromInit(boolean secure, String leaderServes) throws Exception {
        int port = secure ? 2281 : 2181;
        int offset = Ports.reserve(Stream.of(port, 2888, 3888, 7000, 8080)
                        .map(each -> each - 8080)
                        .toList())
                - 8080;
        List<String> hosts = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");
        String _ = testbed.quorate("init", hosts, "--port-offset", offset, secure ? List.of("--secure") : List.of())
                .succeeded();
        Path root = testbed.directory().resolve("ensemble");
        List<Path> configs = hosts.stream()
                .map(host -> root.resolve("hosts/" + host + "/conf/zoo.cfg"))
                .toList();
        for (Path config : configs) {
            DataFiles.append(config, "\nleaderServes=" + leaderServes + "\n");
            var _ = testbed.start(testbed.script("quorate", "server", config));
        }
        var diagnoses = new Diagnoses(
                testbed,
                hosts.stream().map(host -> host + ":" + (port + offset)).collect(Collectors.joining(",")),
                List.of("--client-configuration", root.resolve("operator/client.properties")));
        diagnoses.awaitInSync();

        diagnoses.assertSilence();
        assertThat(diagnoses.run("doctor", configs).succeeded()).contains("Nothing is wrong");
    }

    @Test
    void coldServersWithAFifthOfTheTime() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.QUORATE, HTTP).asProcesses();
        Diagnoses diagnoses = start(ensemble, "");
        String pids = ensemble.members().stream()
                .map(member -> Long.toString(member.process().pid()))
                .collect(Collectors.joining(" "));
        var _ = testbed.start(
                Command.of("bash", "-c", "while kill -STOP $0; do sleep 0.08; kill -CONT $0; sleep 0.02; done", pids));
        StockClient client = testbed.connect(ensemble.member(1));

        Eventually.stays("there is no condition", LONGEST_DELAY, () -> {
            String _ = client.create("/item-", CreateMode.EPHEMERAL_SEQUENTIAL);
            return !client.zk().getChildren("/", true).isEmpty() && areHealthy(ensemble.members());
        });
        diagnoses.assertSilence();
    }

    @Test
    void zooKeeperWithADedicatedLeaderIsMigratedAndRepliesAlike() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.APACHE, HTTP).asProcesses();
        Diagnoses diagnoses = start(ensemble, "leaderServes=no");
        diagnoses.assertRoles();
        assertThat(diagnoses.run("doctor").out()).doesNotContain("ERROR");
        assertRepliesOfDedicatedLeader(ensemble);
        Path plan = testbed.closing(new PlanCommands(ensemble, testbed.directory()))
                .plan(testbed.directory().resolve("plan"));

        assertThat(testbed.quorate("migrate", plan, "--yes", "--settle", 0).succeeded())
                .contains("Done: all 3 servers");

        assertRepliesOfDedicatedLeader(ensemble);
        assertThat(testbed.quorate("migrate", plan, "--yes", "--settle", 0, "--back")
                        .succeeded())
                .contains("Done: all 3 servers");
    }

    private static void assertRepliesOfDedicatedLeader(Ensemble ensemble) throws IOException {
        Member leader = ensemble.members().stream()
                .filter(member -> member.mode().isEmpty())
                .findFirst()
                .orElseThrow();
        assertThat(leader.ask("srvr")).isEqualTo("This ZooKeeper instance is not currently serving requests\n");
        assertThat(leader.ask("isro")).isEqualTo("null");
        assertThat(leader.page("/commands/leader")).containsIgnoringWhitespaces("\"is_leader\":true");
    }

    @Test
    void clientsAreSpreadOverTheFollowersOfADedicatedLeader() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.QUORATE, HTTP).asProcesses();
        Diagnoses diagnoses = start(ensemble, "leaderServes=no");
        Member restarted = ensemble.members().stream()
                .filter(member -> member.mode().isPresent())
                .findFirst()
                .orElseThrow();
        restarted.stop();
        for (int i = 0; i < 12; i++) {
            var _ = testbed.closing(StockClient.connect(ensemble));
        }
        restarted.start();
        diagnoses.awaitInSync();

        String _ = diagnoses.run("rebalance").succeeded();
        assertThat(restarted.metric("zk_num_alive_connections")).isGreaterThan(3);
    }
}
