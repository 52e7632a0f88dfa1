package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.storage.directory.Txns;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import org.junit.jupiter.api.Test;

final class TreeRecoveryTest {
    @Test
    void reportsTheNumberOfReplayedTxns() {
        TreeRecovery recovery = new TreeRecovery(TtlForms.MARKED);
        Tree tree = recovery.empty();
        for (int zxid = 1; zxid <= 3; zxid++) {
            tree = recovery.apply(tree, Txns.at(0, zxid));
        }
        Measurements measurements = new Measurements();
        recovery.report(measurements);

        assertThat(tree.zxid().counter()).isEqualTo(3);
        assertThat(measurements.distributionOf(Metric.STARTUP_TXNS_LOADED).sum())
                .isEqualTo(3);
        assertThat(measurements.distributionOf(Metric.STARTUP_SNAP_LOAD_TIME).count())
                .isEqualTo(1);
    }
}
