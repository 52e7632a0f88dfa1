package io.quorate.zab.synchronization;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import org.junit.jupiter.api.Test;

final class RecentTxnsMemoryTest {
    private static final int LIMIT_BYTES = 200_000;

    @Test
    void smallTxnsBetweenLargeOnesStayWithinTheLimit() {
        RecentTxns recent = new RecentTxns(1, LIMIT_BYTES, LIMIT_BYTES);
        for (int i = 1; i <= 1000; i++) {
            Txn txn = new Txn.SetData(OpCode.SET_DATA, "/a", new byte[i % 2 == 0 ? 2100 : 10], i);
            recent.add(TxnCodec.toLogged(new TxnHeader(SessionId.NONE, 0, Zxid.of(1, i), 0), txn, null));
        }

        assertThat(recent.allocatedBytes()).isLessThan(2L * LIMIT_BYTES);
        assertThat(recent.after(Zxid.of(1, 997)))
                .extracting(LoggedTxn::zxid)
                .containsExactly(Zxid.of(1, 998), Zxid.of(1, 999), Zxid.of(1, 1000));
    }
}
