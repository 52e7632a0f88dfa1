package io.quorate.zab.synchronization;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecentTxnsTest {
    private static final int MIN_COUNT = 10;

    /// Several chunks are evicted and reused, and some txns need a chunk of their own.
    @Test
    void cachedTxnsStayIntactAcrossEvictions() {
        RecentTxns recent = new RecentTxns(MIN_COUNT, 200_000, 1_000_000);
        List<LoggedTxn> all = new ArrayList<>();
        for (int counter = 1; counter <= 5000; counter++) {
            LoggedTxn txn = txn(counter, counter % 1000 == 0 ? 150_000 : counter % 700);
            recent.add(txn);
            all.add(txn);
            if (counter % 97 == 0) {
                List<LoggedTxn> kept = recent.after(Zxid.ZERO);
                assertThat(kept).hasSizeGreaterThanOrEqualTo(Math.min(counter, MIN_COUNT));
                assertThat(kept)
                        .extracting(LoggedTxn::encoded)
                        .containsExactlyElementsOf(all.subList(all.size() - kept.size(), all.size()).stream()
                                .map(LoggedTxn::encoded)
                                .toList());
            }
        }
    }

    @Test
    void limitsAreExactWithinAChunk() {
        int txnBytes = txn(1, 100).encoded().length;
        RecentTxns recent = new RecentTxns(MIN_COUNT, 1000L * txnBytes, Long.MAX_VALUE);
        for (int counter = 1; counter <= 3000; counter++) {
            recent.add(txn(counter, 100));
            if (counter % 7 == 0) {
                assertThat(recent.first()).isEqualTo(Zxid.of(1, Math.max(1, counter - 999)));
            }
        }
        assertThat(recent.lastUpTo(Zxid.of(1, 2000))).isEqualTo(Zxid.ZERO);
        assertThat(recent.after(Zxid.ZERO)).hasSize(1000);
    }

    @Test
    void hardLimitEvictsAllButTheLastTxn() {
        RecentTxns recent = new RecentTxns(MIN_COUNT, 200_000, 1_000_000);
        for (int counter = 1; counter <= MIN_COUNT; counter++) {
            recent.add(txn(counter, 300_000));
        }
        assertThat(recent.first()).isEqualTo(Zxid.of(1, MIN_COUNT - 2));

        recent.add(txn(MIN_COUNT + 1, 1_020_000));
        assertThat(recent.first()).isEqualTo(Zxid.of(1, MIN_COUNT + 1));
    }

    private static LoggedTxn txn(int counter, int bytes) {
        TxnHeader header = new TxnHeader(new SessionId(1), counter, Zxid.of(1, counter), counter);
        return TxnCodec.toLogged(header, new Txn.SetData(OpCode.SET_DATA, "/a", new byte[bytes], counter), null);
    }
}
