package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A server joins over a link on which the snapshot takes longer than `initLimit` and `syncLimit` together. The
/// limits apply only while no data arrives.
final class SlowLinksTest extends OnTestbed {
    /// Server 1 is a quorum by itself, so it stays the leader however busy the machine is.
    private static final Map<String, String> SETTINGS =
            Map.of("group.1", "1:2", "weight.1", "3", "weight.2", "1", "forceSnapshotSync", "true");

    /// 4 s together. ZooKeeper keeps its usual limits: it counts from its last write, while socket buffers still drain.
    private static final String SHORT_LIMITS = "initLimit=1\nsyncLimit=1";

    private static final int ZNODES = 12;
    private static final int ZNODE_BYTES = 1_000_000;
    private static final long BYTES_PER_SECOND = 2_000_000;

    /// If Quorate joins, its link also breaks in the middle of the snapshot. Only a Quorate leader then resumes.
    @ParameterizedTest
    @CsvSource({"QUORATE, QUORATE", "APACHE, QUORATE", "QUORATE, APACHE"})
    void aServerJoins(Flavor leads, Flavor joins) throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(new Ensemble.Plan(List.of(leads, joins)), SETTINGS);
        for (Member member : ensemble.members()) {
            member.configure(member.flavor() == QUORATE ? SHORT_LIMITS : "");
        }
        Member leader = ensemble.member(1);
        Member joining = ensemble.member(2);
        leader.start();
        leader.awaitServing();
        try (StockClient client = StockClient.connect(leader)) {
            for (int i = 0; i < ZNODES; i++) {
                client.create("/large-" + i, new byte[ZNODE_BYTES]);
            }
        }

        ensemble.proxies().throttle(leader, joining, BYTES_PER_SECOND);
        joining.start();
        if (joins == QUORATE) {
            Eventually.holds("the snapshot has begun", () -> joining.logAfter(0).contains("synchronization - snap"));
            Eventually.stays(
                    "the transfer is still in progress",
                    Duration.ofSeconds(1),
                    () -> joining.mode().isEmpty());
            ensemble.proxies().resetMidMessage(leader, joining);
        }
        ensemble.awaitServing();

        try (StockClient client = StockClient.connect(joining)) {
            assertThat(client.zk().getChildren("/", false)).hasSize(ZNODES + 1);
        }
        if (leads == joins) {
            assertThat(leader.logAfter(0)).contains("resumed after");
        }
    }
}
