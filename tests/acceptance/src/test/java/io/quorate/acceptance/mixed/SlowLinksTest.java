package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A server joins over a link on which the snapshot takes longer than `initLimit` and `syncLimit` together. The
/// limits apply only while no data arrives.
final class SlowLinksTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    /// Both limits together are 4 s.
    private static final Map<String, String> SETTINGS =
            Map.of("tickTime", "500", "initLimit", "4", "syncLimit", "4", "forceSnapshotSync", "true");

    private static final int ZNODES = 12;
    private static final int ZNODE_BYTES = 1_000_000;
    private static final long BYTES_PER_SECOND = 2_000_000;

    /// @param flavors server 2 leads, and server 3 joins
    /// @param breaks whether its link breaks once, in the middle of the snapshot
    /// @return the leader
    private Member joins(List<Flavor> flavors, boolean breaks) throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(new Ensemble.Plan(flavors), SETTINGS);
        Member leader = ensemble.member(2);
        Member joining = ensemble.member(3);
        if (leader.flavor() != QUORATE) {
            // ZooKeeper counts from its last write, and the socket buffers take up to two seconds to drain.
            leader.configure("initLimit=40");
        }
        ensemble.member(1).start();
        leader.start();
        ensemble.awaitServing();
        assertThat(ensemble.leader()).isEqualTo(leader);
        try (StockClient client = StockClient.connect(leader)) {
            for (int i = 0; i < ZNODES; i++) {
                client.create("/large-" + i, new byte[ZNODE_BYTES]);
            }
        }

        ensemble.proxies().throttle(leader, joining, BYTES_PER_SECOND);
        joining.start();
        if (breaks) {
            Eventually.holds(
                    "the snapshot has begun",
                    () -> String.join("", joining.logLines()).contains("synchronization - snap"));
            Eventually.stays(
                    "the transfer is still in progress",
                    Duration.ofSeconds(1),
                    () -> joining.mode().isEmpty());
            ensemble.proxies().resetMidMessage(leader, joining);
        }
        ensemble.awaitServing();

        assertThat(ensemble.leader()).isEqualTo(leader);
        try (StockClient client = StockClient.connect(joining)) {
            assertThat(client.zk().getChildren("/", false)).hasSize(ZNODES + 1);
        }
        return leader;
    }

    @Test
    void quorateResumesASnapshotThatBreaksOff() throws Exception {
        assertThat(joins(List.of(QUORATE, QUORATE, QUORATE), true).logLines())
                .anyMatch(line -> line.contains("resumed after"));
    }

    /// ZooKeeper's leader ignores the offer to resume.
    @Test
    void quorateJoinsApache() throws Exception {
        joins(List.of(APACHE, APACHE, QUORATE), true);
    }

    @Test
    void apacheJoinsQuorate() throws Exception {
        joins(List.of(QUORATE, QUORATE, APACHE), false);
    }
}
