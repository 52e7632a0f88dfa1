package io.quorate.simulation.checker;

import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncOrderCheckerTest {
    private static final SessionId OWN = new SessionId(7);
    private static final SessionId OTHER = new SessionId(8);
    private static final Request WRITE = new Request.Delete("/a", -1);
    private static final Request SYNC = new Request.PathOnly(OpCode.SYNC, "/");

    private final SyncOrderChecker checker = new SyncOrderChecker();

    private void forward(SessionId session, int cxid, Request request) {
        checker.onForward(new PeerMessage.Forward(session, cxid, request, List.of()));
    }

    @Test
    void aSyncFollowsTheEarlierWritesOfItsSession() {
        forward(OWN, 1, WRITE);
        forward(OWN, 2, SYNC);

        assertViolates(Guarantee.I_FIFO, checker::onSynced);
    }

    @Test
    void laterWritesAndThoseOfOtherSessionsMayWait() {
        forward(OTHER, 1, WRITE);
        forward(OWN, 1, WRITE);
        forward(OWN, 2, SYNC);
        forward(OWN, 3, WRITE);
        TxnHeader header = new TxnHeader(OWN, 1, Zxid.of(1, 1), 0);
        checker.onTxnSent(TxnCodec.toLogged(header, new Txn.Failed(ErrorCode.NO_NODE), null));

        assertThatCode(checker::onSynced).doesNotThrowAnyException();
    }

    @Test
    void aSyncHasOneReply() {
        forward(OWN, 1, SYNC);
        checker.onSynced();

        assertViolates(Guarantee.I_MSG, checker::onSynced);
    }
}
