package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.Violation;
import io.quorate.simulation.reference.Answer;
import io.quorate.simulation.reference.Asker;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.State;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One connection to a server that has no leader. Such a server shows the one state that it has,
/// even one that is taken back later, and nothing else happens there. I-READ-ONLY.
final class Leaderless {
    private final Entry.Connecting beginning;
    private final SessionId session;
    private final Function<Zxid, @Nullable State> states;
    private final ArrayDeque<Entry.Invoked> outstanding = new ArrayDeque<>();
    private @Nullable Zxid shown;

    /// @param states what servers may have, committed or not
    Leaderless(Entry.Connecting beginning, SessionId session, Function<Zxid, @Nullable State> states) {
        this.beginning = beginning;
        this.session = session;
        this.states = states;
        if (!beginning.request().readOnly()) {
            throw violation("was let in, but is not content to read");
        }
    }

    void asked(Entry.Invoked invoked) {
        outstanding.add(invoked);
    }

    void told(Reply reply) {
        Entry.Invoked asked = outstanding.poll();
        if (asked == null || asked.xid() != reply.xid()) {
            throw violation("was told %s, but had asked for %s", reply, String.valueOf(asked));
        }
        if (shown != null && !shown.equals(reply.zxid())) {
            throw violation("was told %s after the state at %s, and there is no leader to go on with", reply, shown);
        }
        shown = reply.zxid();
        String objection = objection(asked.request(), reply);
        if (objection != null) {
            throw violation("asked for %s and was told %s: %s", asked.request(), reply, objection);
        }
    }

    /// What has happened before the connection began may be told on it.
    void told(ServerMessage.Notification notification) {
        if (!notification.zxid().equals(Zxid.UNKNOWN)) {
            throw violation("was told %s, but nothing can have changed", notification);
        }
    }

    private @Nullable String objection(Request request, Reply reply) {
        OpCode op = request.op();
        if (op == OpCode.PING || op == OpCode.CLOSE_SESSION) {
            return reply.error() == ErrorCode.OK ? null : "it cannot fail";
        }
        if (op.kind() != OpCode.Kind.READ) {
            return reply.error() == ErrorCode.NOT_READ_ONLY ? null : "only a leader can do that";
        }
        State state = states.apply(reply.zxid());
        if (state == null) {
            return "no server ever had such a state";
        }
        Answer due = Reference.read(request, new Asker(session, List.of()), state);
        return due.permits(reply.error(), reply.body()) ? null : "it had to be " + due;
    }

    private Violation violation(String what, Object... things) {
        return new Violation(
                "I-READ-ONLY",
                "client %d in session %s at server %s, which has no leader, %s",
                beginning.client(),
                session,
                beginning.server(),
                what.formatted(things));
    }
}
