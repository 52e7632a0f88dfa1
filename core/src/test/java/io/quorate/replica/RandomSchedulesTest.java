package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random schedules of writes, crashes, restarts and partitions. In the end, all servers have the same state,
/// with all acknowledged writes.
class RandomSchedulesTest {
    private static final int SEEDS_PER_TEST = 40;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void nothingAcknowledgedIsLostAndAllServersAgree(int size) {
        run(size, SEEDS_PER_TEST);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void nothingAcknowledgedIsLostInThousandsOfSchedules(int size) {
        run(size, 2_000);
    }

    private static void run(int size, int seeds) {
        Map<String, Integer> seen = new TreeMap<>();
        for (int seed = 1; seed <= seeds; seed++) {
            run(size, seed, seen);
        }
        assertThat(seen)
                .as("the schedules reach every way to synchronise")
                .containsKeys("DIFF", "TRUNC", "SNAP")
                .hasEntrySatisfying("acknowledged", count -> assertThat(count).isGreaterThan(10 * seeds))
                .hasEntrySatisfying("leaders", count -> assertThat(count).isGreaterThan(3 * seeds));
    }

    private static void run(int size, int seed, Map<String, Integer> seen) {
        Random random = new Random(seed * 31L + size);
        TestEnsemble ensemble = new TestEnsemble(size, random);
        ensemble.recentTxns = 5 + random.nextInt(40);
        ensemble.diskSlowness = 1 + random.nextInt(30);
        ensemble.snapCount = 20 + random.nextInt(100);
        for (int i = 0; i < 3; i++) {
            ensemble.client("c" + i);
        }
        ensemble.startAll();
        for (int i = 0; i < 6000; i++) {
            ensemble.step();
            act(ensemble, random);
        }
        // Lost notifications are resent within a minute.
        ensemble.heal();
        ensemble.startCrashedServers();
        Collection<TestEnsemble.Server> servers = ensemble.servers.values();
        assertThat(ensemble.runUntil(() -> ensemble.allServe() && FinalState.hasConverged(servers), 150))
                .as("seed %d converges:\n%s", seed, ensemble.traceTail())
                .isTrue();
        FinalState.check(ensemble, servers, seed);
        ensemble.clients.forEach(client -> seen.merge("acknowledged", client.acknowledged.size(), Integer::sum));
        seen.merge("leaders", ensemble.leaders.size(), Integer::sum);
        ensemble.reports(Effect.LearnerSynchronized.class).forEach(each -> {
            String how = each.report().description();
            seen.merge(how.startsWith("snap") ? "SNAP" : how.startsWith("trunc") ? "TRUNC" : "DIFF", 1, Integer::sum);
        });
    }

    private static void act(TestEnsemble ensemble, Random random) {
        TestClient client = ensemble.clients.get(random.nextInt(ensemble.clients.size()));
        long randomId = 1L + random.nextInt(ensemble.servers.size());
        int roll = random.nextInt(1000);
        if (roll < 2) {
            ensemble.crash(randomId);
        } else if (roll < 3) {
            // A power failure; some servers restart immediately.
            ensemble.servers.keySet().forEach(ensemble::crash);
            ensemble.servers.keySet().stream()
                    .filter(_ -> random.nextInt(3) > 0)
                    .forEach(ensemble::start);
        } else if (roll < 8) {
            if (ensemble.server(randomId).replica == null) {
                ensemble.start(randomId);
            }
        } else if (roll < 10) {
            ensemble.isolate(randomId);
        } else if (roll < 14) {
            ensemble.heal();
        } else if (roll < 100) {
            if (!client.isConnected()) {
                client.connect(ensemble.server(randomId));
            } else if (client.inFlight() < 5) {
                client.create();
            }
        } else if (roll < 120 && client.isConnected()) {
            client.ping();
        }
    }
}
