package io.quorate.simulation.history;

import static io.quorate.simulation.history.ScriptedHistory.S1;
import static io.quorate.simulation.history.ScriptedHistory.S2;
import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Small histories with one error each, which the checker must find. Client 1 has session S1 on connection 1,
/// and so on.
final class HistoryCheckerTest {
    private final ScriptedHistory history = new ScriptedHistory(true);

    @BeforeEach
    void oneClient() {
        history.openSession(1, S1);
    }

    @Test
    void findsNothingInACorrectHistory() {
        history.openSession(2, S2);
        Zxid created = history.created(1, S1, 1, "/a");
        history.reads(2, 1, created, "/a", false);
        Zxid changed = history.changed(2, S2, 2, "/a", 1);
        history.reads(1, 2, created, "/a", false);
        history.reads(1, 3, changed, "/a", false);
        history.historyChecker().ended();
    }

    // ---- acknowledged and committed

    @Test
    void findsAWriteThatWasAcknowledgedAndNeverCommitted() {
        history.openSession(2, S2);
        history.sendCreate(1, 1, "/a");
        assertViolates(Guarantee.I_ACKED, () -> history.reply(1, 1, ScriptedHistory.zxid(2), new Response.Path("/a")));
    }

    @Test
    void findsAWriteThatWasAcknowledgedBeforeItWasCommitted() {
        history.sendCreate(1, 1, "/a");
        assertViolates(Guarantee.I_ACKED, () -> history.reply(1, 1, ScriptedHistory.zxid(2), new Response.Path("/a")));
    }

    @Test
    void findsAReadOfWhatIsNotCommitted() {
        history.sendGetData(1, 1, "/", false);
        assertViolates(
                Guarantee.I_ACKED,
                () -> history.reply(1, 1, ScriptedHistory.zxid(2), ErrorCode.NO_NODE, new Response.Empty()));
    }

    @Test
    void findsASessionThatWasGivenBeforeItWasCommitted() {
        ScriptedHistory empty = new ScriptedHistory(true);
        empty.connecting(1, SessionId.NONE, Zxid.ZERO);
        assertViolates(Guarantee.I_ACKED, () -> empty.connected(1, S1));
    }

    @Test
    void findsASessionThatWasGivenTwice() {
        history.connecting(2, SessionId.NONE, Zxid.ZERO);
        assertViolates(Guarantee.I_SESSION_ID, () -> history.connected(2, S1));
    }

    @Test
    void findsASessionThatSomebodyElseWasGiven() {
        history.connecting(2, S1, new byte[16], Zxid.ZERO);
        assertViolates(Guarantee.I_SESSION_ID, () -> history.connected(2, S1));
    }

    // ---- writes

    @Test
    void findsAWriteThatWasDoneTwice() {
        history.created(1, S1, 1, "/a");
        history.sendSetData(1, 2, "/a", 1);
        history.setData(S1, 2, "/a", 1);
        history.disconnect(1);
        assertViolates(Guarantee.I_AMBIGUOUS, () -> history.setData(S1, 2, "/a", 2));
    }

    @Test
    void findsAWriteThatNobodyAskedFor() {
        assertViolates(Guarantee.I_AMBIGUOUS, () -> history.create(S1, 1, "/a"));
    }

    @Test
    void findsWritesThatWereDoneInAnotherOrder() {
        history.sendCreate(1, 1, "/a");
        history.sendCreate(1, 2, "/b");
        assertViolates(Guarantee.I_FIFO, () -> history.create(S1, 2, "/b"));
    }

    @Test
    void findsAWriteThatWasPutBeforeOneThatWasCompleteWhenItWasAsked() {
        ScriptedHistory afterwards = new ScriptedHistory(false);
        afterwards.openSession(1, S1);
        afterwards.openSession(2, S2);
        afterwards.sendCreate(1, 1, "/a");
        afterwards.reply(1, 1, ScriptedHistory.zxid(4), new Response.Path("/a"));
        afterwards.sendCreate(2, 1, "/b");
        assertViolates(Guarantee.I_WRITES_LIN, () -> afterwards.create(S2, 1, "/b"));
    }

    @Test
    void findsAWriteWhoseTxnIsNotWhatWasAsked() {
        history.sendCreate(1, 1, "/a");
        assertViolates(Guarantee.I_WRITES_LIN, () -> history.create(S1, 1, "/b"));
    }

    @Test
    void findsAConditionalWriteThatShouldHaveFailed() {
        history.created(1, S1, 1, "/a");
        history.send(1, 2, new Request.SetData("/a", ScriptedHistory.data(1), 7));
        assertViolates(Guarantee.I_WRITES_LIN, () -> history.setData(S1, 2, "/a", 1));
    }

    @Test
    void findsASuccessfulWriteReportedAsFailed() {
        history.sendCreate(1, 1, "/a");
        Zxid created = history.create(S1, 1, "/a");
        assertViolates(
                Guarantee.I_WRITES_LIN,
                () -> history.reply(1, 1, created, ErrorCode.NODE_EXISTS, new Response.Empty()));
    }

    @Test
    void findsAWriteThatTookEffectThroughTheServerItsSessionHasLeft() {
        history.sendCreate(1, 1, "/late");
        history.resume(2, S1, ScriptedHistory.zxid(1));
        history.created(2, S1, 2, "/a");
        assertViolates(Guarantee.I_MOVED, () -> history.create(S1, 1, "/late"));
    }

    @Test
    void acceptsTheTxnOfAMoveOnlyAfterARequestToResume() {
        Txn move = new Txn.Failed(ErrorCode.SESSION_MOVED);
        assertViolates(Guarantee.I_AMBIGUOUS, () -> history.commit(S1, Integer.MIN_VALUE, move));
        history.connecting(2, S1, ScriptedHistory.zxid(1));
        assertThatNoException().isThrownBy(() -> history.commit(S1, Integer.MIN_VALUE, move));
    }

    @Test
    void findsASecondTxnOfAWriteEvenIfItIsRejected() {
        history.created(1, S1, 1, "/a");
        assertViolates(Guarantee.I_AMBIGUOUS, () -> history.commit(S1, 1, new Txn.Failed(ErrorCode.SESSION_MOVED)));
    }

    @Test
    void acceptsOnlyRejectedLateCopiesUnderZooKeeper() {
        history.historyChecker().expectLateCopies();
        history.openSession(2, S2);
        history.created(2, S2, 1, "/a");
        history.changed(2, S2, 2, "/a", 1);
        history.commit(S2, 1, new Txn.Failed(ErrorCode.SESSION_MOVED));
        assertViolates(Guarantee.I_AMBIGUOUS, () -> history.setData(S2, 2, "/a", 2));
    }

    @Test
    void acceptsAWriteThatIsRefusedBecauseItsSessionHasMoved() {
        history.sendCreate(1, 1, "/late");
        history.resume(2, S1, ScriptedHistory.zxid(1));
        history.created(2, S1, 2, "/a");
        assertThatNoException().isThrownBy(() -> history.commit(S1, 1, new Txn.Failed(ErrorCode.SESSION_MOVED)));
    }

    // ---- replies

    @Test
    void findsAnswersInAnotherOrder() {
        history.sendGetData(1, 1, "/", false);
        history.sendGetData(1, 2, "/", false);
        assertViolates(Guarantee.I_FIFO, () -> history.replyData(1, 2, ScriptedHistory.zxid(1), "/"));
    }

    @Test
    void findsAnAnswerThatCameTwice() {
        history.reads(1, 1, ScriptedHistory.zxid(1), "/", false);
        assertViolates(Guarantee.I_REPLY_ONCE, () -> history.replyData(1, 1, ScriptedHistory.zxid(1), "/"));
    }

    @Test
    void findsAStaleRead() {
        history.created(1, S1, 1, "/a");
        history.changed(1, S1, 2, "/a", 1);
        Zxid newest = history.changed(1, S1, 3, "/a", 2);
        history.sendGetData(1, 4, "/a", false);
        var old = Objects.requireNonNull(
                history.reference.at(ScriptedHistory.zxid(3)).find("/a"));
        assertViolates(
                Guarantee.I_READ_VALID,
                () -> history.reply(1, 4, newest, new Response.Data(old.data(), old.clientStat())));
    }

    @Test
    void findsAStateOlderThanOneSeenBefore() {
        Zxid first = history.created(1, S1, 1, "/a");
        history.created(1, S1, 2, "/b");
        history.sendGetData(1, 3, "/a", false);
        assertViolates(Guarantee.I_MONOTONIC, () -> history.replyData(1, 3, first, "/a"));
    }

    @Test
    void findsAStateOlderThanOneSeenOnAnotherConnection() {
        Zxid first = history.created(1, S1, 1, "/a");
        Zxid second = history.created(1, S1, 2, "/b");
        history.disconnect(1);
        history.resume(2, S1, second);
        history.sendGetData(2, 3, "/a", false);
        assertViolates(Guarantee.I_MONOTONIC, () -> history.replyData(2, 3, first, "/a"));
    }

    @Test
    void findsASyncThatMissesAWriteOfSomebodyElse() {
        history.openSession(2, S2);
        history.created(1, S1, 1, "/a");
        history.send(2, 1, new Request.PathOnly(OpCode.SYNC, "/a"));
        assertViolates(Guarantee.I_SYNC, () -> history.reply(2, 1, ScriptedHistory.zxid(2), new Response.Path("/a")));
    }

    @Test
    void findsAnAnswerInASessionThatIsOver() {
        history.sendGetData(1, 1, "/", false);
        Zxid closed = history.commit(S1, 0, new Txn.CloseSession(List.of()));
        assertViolates(Guarantee.I_SESSION_LIFE, () -> history.replyData(1, 1, closed, "/"));
    }

    // ---- offline mode

    @Test
    void acceptsACorrectHistoryOffline() {
        ScriptedHistory afterwards = offlineWithAnAcknowledgedCreate();
        afterwards.create(S1, 1, "/a");
        afterwards.historyChecker().ended();
    }

    @Test
    void findsALostAcknowledgedWriteOffline() {
        ScriptedHistory afterwards = offlineWithAnAcknowledgedCreate();
        assertViolates(Guarantee.I_ACKED, () -> afterwards.historyChecker().ended());
    }

    private static ScriptedHistory offlineWithAnAcknowledgedCreate() {
        ScriptedHistory afterwards = new ScriptedHistory(false);
        afterwards.connecting(1, SessionId.NONE, Zxid.ZERO);
        afterwards.connected(1, S1);
        afterwards.sendCreate(1, 1, "/a");
        afterwards.reply(1, 1, ScriptedHistory.zxid(2), new Response.Path("/a"));
        afterwards.commit(S1, 0, new Txn.CreateSession(4000));
        return afterwards;
    }
}
