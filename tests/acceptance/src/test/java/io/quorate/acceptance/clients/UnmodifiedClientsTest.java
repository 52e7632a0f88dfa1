package io.quorate.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.JavaClient;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.nodes.PersistentTtlNode;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Unmodified clients, each in its own process, with three servers of which some are killed.
final class UnmodifiedClientsTest {
    @RegisterExtension
    static final Testbed STAGE = new Testbed();

    private static Ensemble ensemble;

    /// The steps of the Java program, by the version that added their API.
    private static final Map<String, List<String>> JAVA_STEPS = new LinkedHashMap<>();

    static {
        JAVA_STEPS.put(
                "Since34",
                List.of(
                        "creates znodes",
                        "reads and writes",
                        "watches",
                        "guards by ACLs",
                        "does several things at once",
                        "asks without waiting",
                        "keeps big things",
                        "lives below a root",
                        "survives the loss of a server",
                        "moves its session",
                        "outlives a session"));
        JAVA_STEPS.put(
                "Since35",
                List.of(
                        "learns the Stat of what it creates",
                        "leaves it to the server to tidy up",
                        "takes watches back",
                        "reads the configuration"));
        JAVA_STEPS.put(
                "Since36",
                List.of("watches for good, across the loss of a server", "reads several things at once", "counts"));
        JAVA_STEPS.put("Since37", List.of("asks who it is"));
        JAVA_STEPS.put("Since39", List.of("syncs, and tells its lasting watches apart"));
    }

    @BeforeAll
    static void startServers() {
        ensemble = STAGE.ensemble(3, Map.of("extendedTypesEnabled", "true", "znode.container.checkIntervalMs", "500"))
                .start();
    }

    private static ClientRunner runner() {
        Ensemble _ = ensemble.start();
        return new ClientRunner(ensemble, STAGE.directory());
    }

    static List<String> javaClients() {
        return Variants.of(List.of("3.4.14", "3.10.0"), List.of("3.5.10", "3.6.4", "3.7.2", "3.8.6", "3.9.7"));
    }

    @ParameterizedTest
    @MethodSource("javaClients")
    void eachJavaClientDoesAllThatItKnows(String version) {
        int minor = Integer.parseInt(version.split("\\.", -1)[1]);
        var steps = new ArrayList<String>();
        var expected = new ArrayList<String>();
        JAVA_STEPS.forEach((name, does) -> {
            if (Integer.parseInt(name.substring("Since3".length())) <= minor) {
                steps.add(name);
                does.forEach(step -> expected.add("done: " + step));
            }
        });
        assertThat(runner().run(new JavaClient(version).program(ensemble.connectString(), steps)))
                .isEqualTo(expected);
    }

    @Test
    void theClientForCDoesAllThatItKnows() {
        assertThat(runner().run(Programs.inC("c_client", ensemble.connectString())))
                .containsExactly(
                        "done: creates znodes",
                        "done: reads and writes",
                        "done: watches",
                        "done: takes watches back",
                        "done: several things at once",
                        "done: guards by ACLs",
                        "done: asks without waiting",
                        "done: survives the loss of a server",
                        "done: outlives a session");
    }

    @Test
    void theClientForNodeDoesAllThatItKnows() {
        assertThat(runner().run(Programs.inNode("node-client", ensemble.connectString())))
                .containsExactly(
                        "done: creates znodes",
                        "done: reads and writes",
                        "done: watches",
                        "done: several things at once",
                        "done: guards by ACLs",
                        "done: asks without waiting",
                        "done: survives the loss of a server",
                        "done: outlives a session");
    }

    @Test
    void theClientForPythonAndItsRecipesWork() {
        assertThat(runner().run(Programs.inPython("kazoo_recipes.py", ensemble.connectString())))
                .containsExactly(
                        "done: reads the version",
                        "done: creates, reads, changes, deletes",
                        "done: transactions",
                        "done: guards by ACLs",
                        "done: asks without waiting",
                        "done: lock",
                        "done: locks for readers and writers",
                        "done: semaphore",
                        "done: election",
                        "done: counter",
                        "done: queue",
                        "done: queue with a lock",
                        "done: barriers",
                        "done: party",
                        "done: partitions",
                        "done: watches",
                        "done: tree cache",
                        "done: lives below a root",
                        "done: survives the loss of a server",
                        "done: outlives a session");
    }

    /// Recipes during the loss of a server. Other classes test them without faults.
    @Test
    void curatorKeepsWhatItHasWhenAServerIsLost() throws Exception {
        var runner = runner();
        try (CuratorFramework client = StockClient.curator(ensemble.connectString())) {
            try (var ttl = new PersistentTtlNode(client, "/curator-ttl", 4_000, new byte[0]);
                    var latch = new LeaderLatch(client, "/curator-latch");
                    CuratorCache cache = CuratorCache.build(client, "/curator-cache")) {
                ttl.start();
                latch.start();
                cache.start();
                assertThat(ttl.waitForInitialCreate(60, TimeUnit.SECONDS)).isTrue();
                latch.await();
                client.create().orSetData().creatingParentsIfNeeded().forPath("/curator-cache", new byte[] {1});
                runner.killServerOf(client.getZookeeperClient().getZooKeeper().getSessionId());
                Eventually.holds("the latch regains leadership", latch::hasLeadership);
                client.setData().forPath("/curator-cache", new byte[] {2});
                Eventually.holds(
                        "the cache follows",
                        () -> cache.get("/curator-cache")
                                .filter(node -> node.getData()[0] == 2)
                                .isPresent());
                Eventually.stays(
                        "the znode is kept",
                        Duration.ofSeconds(5),
                        () -> client.checkExists().forPath("/curator-ttl") != null);
            }
            Eventually.holds(
                    "the TTL znode is deleted", () -> client.checkExists().forPath("/curator-ttl") == null);
        }
    }
}
