package io.quorate.runtime.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import org.junit.jupiter.api.Test;

final class TimedRecoveryTest {
    @Test
    void reportsTheNumberOfReplayedTxns() {
        TimedRecovery recovery = new TimedRecovery(new TreeRecovery(TtlForms.MARKED));
        Tree tree = recovery.empty();
        for (int zxid = 1; zxid <= 3; zxid++) {
            tree = recovery.apply(tree, txn(zxid));
        }
        Measurements measurements = new Measurements();
        recovery.report(measurements);

        assertThat(tree.sessionCount()).isEqualTo(3);
        assertThat(measurements.distributionOf(Metric.STARTUP_TXNS_LOADED).sum())
                .isEqualTo(3);
        assertThat(measurements.distributionOf(Metric.STARTUP_SNAP_LOAD_TIME).count())
                .isEqualTo(1);
    }

    private static LoggedTxn txn(int zxid) {
        TxnHeader header = new TxnHeader(new SessionId(zxid), 0, new Zxid(zxid), 0);
        return TxnCodec.decode(TxnCodec.encode(header, new Txn.CreateSession(4000), null));
    }
}
