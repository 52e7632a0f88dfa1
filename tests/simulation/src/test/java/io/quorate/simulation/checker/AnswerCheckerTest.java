package io.quorate.simulation.checker;

import static io.quorate.simulation.checker.AnswerChecker.MAX_ROUNDS;
import static io.quorate.simulation.checker.CheckedServer.TICK_MILLIS;
import static io.quorate.simulation.report.Violations.assertViolates;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A real server provides the clock and the commits. The checker sees it as a leader with one
/// learner, and with a client whose sync has no reply.
class AnswerCheckerTest {
    private static final LinkId LINK = new LinkId(1);
    private static final ConnectionId CONNECTION = new ConnectionId(9);
    private static final SessionId SESSION = new SessionId(7);

    private final CheckedServer server = CheckedServer.alone();
    private final AnswerChecker checker = new AnswerChecker(TICK_MILLIS, new Counters());
    private int znodes;

    private void sendSync(int timeoutTicks) {
        server.connect(1);
        receive(new PeerMessage.LearnerInfo(false, 0, new ServerId(2), 0, 0));
        var accepted = new ConnectResponse(timeoutTicks * TICK_MILLIS, SESSION, new byte[16], true, false);
        tick(
                new Effect.StateChanged(ServerState.LEADING, "leading - broadcast"),
                new Effect.SendToPeer(LINK, new PeerMessage.UpToDate()),
                new Effect.SendToClient(CONNECTION, new ServerMessage.Handshake(accepted)));
        var sync = new Event.ClientRequest(CONNECTION, 1, new Request.PathOnly(OpCode.SYNC, "/"));
        checker.stepped(server, sync, List.of());
    }

    private void tick(Effect... effects) {
        checker.stepped(server, new Event.Tick(server.localNanos(), 0), List.of(effects));
    }

    private void receive(PeerMessage.FromLearner message) {
        checker.stepped(server, new Event.FromLearner(LINK, message), List.of());
    }

    private void passRounds(int rounds, int pingMillis, boolean commits) {
        for (int i = 0; i < rounds; i++) {
            LoggedTxn next = server.nextTxn(SESSION, new Txn.Failed(ErrorCode.NO_NODE));
            tick(new Effect.Append(next), new Effect.SendToPeer(LINK, new PeerMessage.LeaderPing(Zxid.ZERO)));
            if (commits) {
                server.create(1, "/n" + ++znodes, 0);
            } else {
                server.ping(1);
            }
            server.pass(pingMillis);
            receive(new PeerMessage.LearnerPing(Zxid.ZERO, Map.of()));
            server.pass(TICK_MILLIS / 2);
            tick();
        }
    }

    private void assertMayWait(int rounds, int pingMillis, boolean commits) {
        assertThatCode(() -> passRounds(rounds, pingMillis, commits)).doesNotThrowAnyException();
    }

    @Test
    void aRequestOnAHealthyConnectionIsAnswered() {
        sendSync(20);
        passRounds(MAX_ROUNDS - 1, 0, true);

        assertViolates(Guarantee.I_REPLY_ONCE, () -> passRounds(1, 0, true));
    }

    @Test
    void aReplyEndsTheWait() {
        sendSync(20);
        tick(new Effect.SendToClient(CONNECTION, ServerMessage.Reply.failed(1, Zxid.ZERO, ErrorCode.NO_NODE)));

        assertMayWait(MAX_ROUNDS, 0, true);
    }

    @Test
    void aRequestMayWaitForACommit() {
        sendSync(100);

        assertMayWait(2 * MAX_ROUNDS, 0, false);
    }

    @Test
    void aRequestMayWaitForASlowLink() {
        sendSync(100);

        assertMayWait(2 * MAX_ROUNDS, TICK_MILLIS / 5, true);
    }

    @Test
    void theReplyToASilentClientMayBeWithheld() {
        sendSync(4);

        assertMayWait(2 * MAX_ROUNDS, 0, true);
    }
}
