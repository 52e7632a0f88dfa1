package io.quorate.acceptance.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.Agreement;
import io.quorate.acceptance.Flood;
import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.Workload;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.load.Digests;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;

/// Clients that write while files are damaged, and the final comparison of the servers.
final class Load implements AutoCloseable {
    private static final Workload.Pace PACE = new Workload.Pace(60_000, Duration.ofMillis(5));

    private final Ensemble ensemble;
    private final Workload workload;

    Load(Ensemble ensemble) throws Exception {
        this.ensemble = ensemble;
        workload = new Workload(ensemble, 2, PACE);
        workload.awaitProgress();
    }

    void awaitProgress() {
        workload.awaitProgress();
    }

    /// Stops the clients. Asserts that the running servers have the same tree and digest, and every acknowledged write.
    TreeImage finish() throws Exception {
        workload.awaitProgress();
        workload.pause();
        List<Member> servers = ensemble.running();
        long before = Digests.newestZxid(servers);
        Eventually.passes("writes cause another digest", () -> {
            try (StockClient client = StockClient.connect(servers)) {
                Flood.create(client.zk(), "/digest-" + client.zk().getSessionId(), Digests.TXNS_PER_DIGEST);
            }
        });
        Digests.assertEqual(servers, before);
        TreeImage image = Agreement.assertSameTrees(ensemble);
        workload.verify(image);
        assertThat(image.znodes()).containsKeys("/in-snapshot/99-", "/in-log/39-");
        return image;
    }

    @Override
    public void close() {
        workload.close();
    }
}
