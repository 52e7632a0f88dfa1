package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.ProcessReaper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Three processes with the collector of production, under clients that take memory without end.
@Tag("long")
final class FloodedServersTest extends OnTestbed {
    /// Every synchronization is a snapshot.
    private static final Map<String, String> SETTINGS = Map.of(
            "maxClientCnxns", "0",
            "forceSnapshotSync", "true",
            "maxSessionTimeout", "60000",
            "autopurge.purgeInterval", "1");

    @ParameterizedTest
    @CsvSource({
        "64, , CREATES TINY_CREATES EPHEMERALS ACLS LARGE_VALUES WATCHES CREDENTIALS SESSIONS",
        "64, , LARGE_VALUES WATCHES",
        "64, , TINY_CREATES WATCHES",
        "64, , MULTIS",
        "64, , CREATES_WITH_CREDENTIALS",
        "1000, , CREATES WATCHES SESSIONS",
        // Beside a fuller tree, the leader cannot keep all that this flood overwrites during a transfer.
        "1000, 338000000, CREATES LARGE_VALUES WATCHES SESSIONS"
    })
    void noServerEndsAndAWellBehavedClientKeepsItsLock(String heapMib, @Nullable String limitBytes, String kindNames)
            throws Exception {
        List<Floods.Kind> kinds =
                Stream.of(kindNames.split(" ")).map(Floods.Kind::valueOf).toList();
        Ensemble ensemble = testbed.ensemble(3, SETTINGS);
        for (Member member : ensemble.members()) {
            member.setEnvironment("ZK_SERVER_HEAP", heapMib);
            if (limitBytes != null) {
                member.configure("memoryLimitBytes=" + limitBytes);
            }
            member.setEnvironment("SERVER_JVMFLAGS", ProcessReaper.MARKER + " -XX:TieredStopAtLevel=1");
        }
        ensemble.start();
        try (CuratorFramework client = CuratorFrameworkFactory.newClient(
                ensemble.connectString(), 60_000, 60_000, new RetryNTimes(100, 200))) {
            client.start();
            new InterProcessMutex(client, "/locks/held").acquire();
            long session = client.getZookeeperClient().getZooKeeper().getSessionId();

            try (Floods floods = new Floods(ensemble, kinds)) {
                for (Floods.Kind kind : kinds) {
                    // A busy machine cannot open the 10,000 sessions of the default heap before they expire.
                    if (kind == Floods.Kind.SESSIONS && heapMib.equals("1000")) {
                        continue;
                    }
                    Eventually.holds(
                            kind + " are refused",
                            Duration.ofMinutes(5),
                            () -> floods.refusals(kind) > 20 || !areAlive(ensemble));
                }
                assertAlive(ensemble);
                InterProcessMutex later = new InterProcessMutex(client, "/locks/held-later");
                later.acquire();
                later.release();
                restartWithASnapshot(ensemble.followers().getFirst());
                assertAlive(ensemble);
                restartWithASnapshot(ensemble.leader());
            }
            assertAlive(ensemble);
            ensemble.killAll();
            ensemble.start();

            String lock =
                    "/locks/held/" + client.getChildren().forPath("/locks/held").getFirst();
            assertThat(client.checkExists().forPath(lock).getEphemeralOwner()).isEqualTo(session);
            assertThat(client.getZookeeperClient().getZooKeeper().getSessionId())
                    .isEqualTo(session);
        }
        assertThat(String.join("\n", ensemble.member(1).logLines())).contains("The latest growth is in /flood");
        // The lists are too long for ZooKeeper's client.
        String _ = testbed.quorate("shell", "--server", ensemble.connectString(), "deleteall", "/flood")
                .succeeded();
        Eventually.holds("a delete ends the refusals", () -> {
            try (StockClient client = StockClient.connect(ensemble)) {
                return client.create("/after", new byte[500_000]).equals("/after");
            }
        });
        assertAlive(ensemble);
    }

    private static void restartWithASnapshot(Member member) throws Exception {
        int lines = member.logLines().size();
        member.kill();
        member.start();
        Eventually.holds(
                member + " serves", Duration.ofMinutes(5), () -> member.mode().isPresent());
        assertThat(member.logAfter(lines)).contains("Installed the snapshot");
    }

    private static boolean areAlive(Ensemble ensemble) {
        return ensemble.running().size() == ensemble.members().size();
    }

    static void assertAlive(Ensemble ensemble) throws Exception {
        for (Member member : ensemble.members()) {
            assertThat(member.alive()).as("%s\n%s", member, member.lastLines()).isTrue();
            assertThat(member.logLines()).noneMatch(line -> line.contains("OutOfMemoryError"));
        }
    }
}
