package io.quorate.acceptance.membership;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Writers;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper.States;
import org.junit.jupiter.api.Test;

/// Failures in large ensembles: a cut link between data centers, and a lost disk.
final class DataCentersTest extends OnTestbed {
    private static final int TIMEOUT_MILLIS = 60_000;

    /// Three voters in one data center, two observers in another. While the link is cut, the voters continue and
    /// the observers serve reads. An observer's session survives if it has not timed out.
    @Test
    void observersInAnotherDataCenterRejoinAfterAPartition() throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(
                new Ensemble.Plan(Collections.nCopies(5, QUORATE), 5, Set.of(4, 5)),
                Map.of("syncLimit", "2", "readonlymode.enabled", "true"));
        ensemble.start();
        List<Member> here = ensemble.members().subList(0, 3);
        List<Member> there = ensemble.members().subList(3, 5);
        there.forEach(observer -> assertThat(observer.mode()).isEqualTo(Optional.of(Mode.OBSERVER)));
        try (Writers writers = new Writers(Ensemble.connectString(here), 2, Writers.PAUSE, TIMEOUT_MILLIS);
                StockClient client = StockClient.readOnlyAllowed(Ensemble.connectString(there), TIMEOUT_MILLIS)) {
            client.awaitConnected();
            String _ = client.zk().create("/there", "yes".getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            writers.awaitProgress();

            ensemble.proxies().partition(here, there);
            for (Member observer : there) {
                Eventually.holds(
                        observer + " serves read-only clients",
                        () -> observer.ask("isro").equals("ro"));
            }
            writers.awaitProgress();
            try (StockClient reader = StockClient.readOnlyAllowed(Ensemble.connectString(there), TIMEOUT_MILLIS)) {
                Eventually.holds(
                        "a read-only client connects", () -> reader.zk().getState() == States.CONNECTEDREADONLY);
                assertThat(reader.zk().getData("/there", false, null)).isEqualTo("yes".getBytes(UTF_8));
            }

            ensemble.proxies().heal();
            for (Member observer : there) {
                observer.awaitMode(Mode.OBSERVER);
            }
            client.awaitConnected();
            client.assertOwns("/there");
            writers.awaitProgress();
            writers.pauseAndVerify(ensemble);
        }
    }

    /// The server returns with its old id and no data. It must not vote before it is synchronized, or committed
    /// txns could be lost.
    @Test
    void aServerWhoseDiskWasReplacedGetsEverythingBeforeItVotes() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, QUORATE, Map.of("db.autocreate", "false"));
        for (Member member : ensemble.members()) {
            Files.createFile(member.dataDirectory().resolve("initialize"));
        }
        ensemble.start();
        try (Writers writers = new Writers(ensemble, 2)) {
            writers.awaitProgress();
            Member replaced = ensemble.followers().getFirst();
            replaced.kill();
            Testbed.remove(replaced.versionTwo());
            writers.awaitProgress();
            Member leader = ensemble.leader();
            leader.kill();
            // The remaining server has all txns and the replaced one has none. They must not form a quorum.
            replaced.start();
            Eventually.holds(
                    "the replaced server logs that it waits",
                    () -> replaced.logAfter(0).contains("does not vote yet"));
            assertThat(ensemble.running()).allMatch(member -> member.mode().isEmpty());
            leader.start();
            ensemble.awaitServing();
            writers.awaitProgress();
            writers.pauseAndVerify(ensemble);
        }
    }
}
