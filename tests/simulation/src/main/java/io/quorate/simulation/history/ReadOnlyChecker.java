package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.reference.ExpectedReply;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.Requester;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// I-READ-ONLY: checks one connection to a read-only server. The server's state never changes and may contain
/// txns that are truncated later. All writes are rejected.
final class ReadOnlyChecker {
    private final ClientEvent.Connecting connect;
    private final SessionId session;
    private final Function<Zxid, @Nullable State> states;
    private final ArrayDeque<ClientEvent.RequestSent> outstanding = new ArrayDeque<>();
    private @Nullable Zxid zxid;

    /// @param states the state at a zxid, committed or not
    ReadOnlyChecker(ClientEvent.Connecting connect, SessionId session, Function<Zxid, @Nullable State> states) {
        this.connect = connect;
        this.session = session;
        this.states = states;
        if (!connect.request().readOnly()) {
            throw violation("was accepted, but does not allow read-only mode");
        }
    }

    void onRequest(ClientEvent.RequestSent invoked) {
        outstanding.add(invoked);
    }

    void onReceived(Reply reply) {
        ClientEvent.RequestSent asked = outstanding.poll();
        if (asked == null || asked.xid() != reply.xid()) {
            throw violation("received %s, but the outstanding request is %s", reply, String.valueOf(asked));
        }
        if (zxid != null && !zxid.equals(reply.zxid())) {
            throw violation("received %s after a reply at %s, but the state cannot change", reply, zxid);
        }
        zxid = reply.zxid();
        String objection = problemWith(asked.request(), reply);
        if (objection != null) {
            throw violation("sent %s and received %s: %s", asked.request(), reply, objection);
        }
    }

    /// Only events for changes from before the connection are allowed.
    void onReceived(ServerMessage.Notification notification) {
        if (!notification.zxid().equals(Zxid.UNKNOWN)) {
            throw violation("received %s, but the state cannot change", notification);
        }
    }

    private @Nullable String problemWith(Request request, Reply reply) {
        OpCode op = request.op();
        if (op == OpCode.PING || op == OpCode.CLOSE_SESSION) {
            return reply.error() == ErrorCode.OK ? null : "this request cannot fail";
        }
        if (op.kind() != OpCode.Kind.READ) {
            return reply.error() == ErrorCode.NOT_READ_ONLY ? null : "this request needs a leader";
        }
        State state = states.apply(reply.zxid());
        if (state == null) {
            return "no server ever had such a state";
        }
        ExpectedReply expected = Reference.read(request, new Requester(session, List.of()), state);
        return expected.matches(reply.error(), reply.body()) ? null : "expected " + expected;
    }

    private InvariantViolation violation(String what, Object... things) {
        return Guarantee.I_READ_ONLY.violation(
                "client %d in session %s at server %s, which has no leader, %s",
                connect.client(), session, connect.server(), what.formatted(things));
    }
}
