package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Variants;
import io.quorate.storage.directory.RandomWorkload.Counters;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Runs random workloads through the code of a server's storage thread.
class RandomWorkloadTest {
    private static final int SEEDS = Integer.getInteger("quorate.storage.lives", Variants.ALL ? 100 : 30);

    @Test
    void recoveryFindsAllAcknowledgedAndNoTruncatedTxns() throws IOException {
        Counters counters = new Counters();
        for (long seed = 0; seed < SEEDS; seed++) {
            new RandomWorkload(seed, counters).run();
        }
        assertThat(Map.of(
                        "truncated", counters.truncated,
                        "refused", counters.refused,
                        "installed", counters.installed,
                        "snapshots written", counters.snapshotsWritten,
                        "snapshots dropped", counters.snapshotsDropped,
                        "purged", counters.purged,
                        "interruptions", counters.interruptions,
                        "ended", counters.ended,
                        "failed", counters.failed,
                        "starts failed", counters.startsFailed))
                .allSatisfy((_, count) -> assertThat(count).isGreaterThan(SEEDS / 10));
    }
}
