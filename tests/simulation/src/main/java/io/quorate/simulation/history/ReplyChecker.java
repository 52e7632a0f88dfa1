package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage.Notification;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.reference.ExpectedReply;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.Requester;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks the replies and watch events of one connection against the committed txns, in the order of their
/// arrival. Each reply carries a zxid, so the checker can track the connection's watches and identities as the
/// server had them.
final class ReplyChecker {
    final ConnectionHistory connectionHistory;
    private final Reference reference;
    private final WatchChecker watchChecker;
    private final List<Notification> catchUps = new ArrayList<>();

    /// The identities that are authenticated now.
    private List<Identity> identities = List.of();

    /// The identities at the last message with a zxid. A later watch event may have been filtered before a
    /// newer authentication.
    private List<Identity> confirmedIdentities = List.of();

    ReplyChecker(ConnectionHistory connectionHistory, CommittedTxns commits, Reference reference) {
        this.connectionHistory = connectionHistory;
        this.reference = reference;
        watchChecker = new WatchChecker(connectionHistory, commits);
    }

    void check(ConnectionHistory.Received received) {
        switch (received) {
            case ConnectionHistory.Received.Authenticated(Identity identity) ->
                identities = Identities.plus(identities, identity);
            case ConnectionHistory.Received.Event(Notification notification) -> {
                if (notification.zxid().equals(Zxid.UNKNOWN)) {
                    catchUps.add(notification);
                } else {
                    watchChecker.onEvent(notification, identities, confirmedIdentities);
                    confirmedIdentities = identities;
                }
            }
            case ConnectionHistory.Received.Answer(Operation operation, Reply reply) -> {
                watchChecker.onReply(reply, confirmedIdentities);
                confirmedIdentities = identities;
                checkCatchUpEvents(operation, reply);
                checkSessionAlive(operation, reply);
                checkReply(operation, reply);
            }
        }
    }

    /// Events for changes missed while disconnected arrive right before the reply to setWatches.
    private void checkCatchUpEvents(Operation operation, Reply reply) {
        List<Notification> expected =
                operation.request instanceof Request.SetWatches setWatches && reply.error() == ErrorCode.OK
                        ? watchChecker.restore(setWatches, reference.at(reply.zxid()), identities)
                        : List.of();
        if (!expected.equals(catchUps)) {
            throw Guarantee.I_WATCH.violation(
                    "%s was answered at %s after the events %s, expected %s",
                    operation, reply.zxid(), catchUps, expected);
        }
        catchUps.clear();
    }

    private void checkSessionAlive(Operation operation, Reply reply) {
        Zxid closedBy = connectionHistory.session().closedBy;
        boolean itself =
                operation.request.op() == OpCode.CLOSE_SESSION && reply.zxid().equals(closedBy);
        if (closedBy.isAtMost(reply.zxid()) && !itself) {
            throw Guarantee.I_SESSION_LIFE.violation(
                    "%s was answered at %s, but the session was closed by %s", operation, reply.zxid(), closedBy);
        }
    }

    private void checkReply(Operation operation, Reply reply) {
        if (operation.isWrite()) {
            checkWrite(operation, reply);
        } else {
            String problem = problemWithRead(operation.request, reply);
            if (problem != null) {
                throw Guarantee.I_READ_VALID.violation("%s received %s: %s", operation, reply, problem);
            }
            watchChecker.update(operation.request, reply);
        }
    }

    private void checkWrite(Operation operation, Reply reply) {
        CommittedTxns.Commit commit = operation.commit;
        if (commit == null && isEndOfLocalSession(operation, reply)) {
            return;
        }
        if (commit == null) {
            throw Guarantee.I_ACKED.violation("%s received %s, but no such txn is committed", operation, reply);
        }
        if (!commit.zxid().equals(reply.zxid())) {
            throw Guarantee.I_ACKED.violation("%s received %s, but its txn is %s", operation, reply, commit.zxid());
        }
        ExpectedReply expected = reference.replyTo(operation.request, commit.header(), commit.txn());
        if (!expected.matches(reply.error(), reply.body())) {
            throw Guarantee.I_WRITES_LIN.violation(
                    "%s became %s and received %s: expected %s", operation, commit, reply, expected);
        }
    }

    /// Closing a local session creates no txn.
    private boolean isEndOfLocalSession(Operation operation, Reply reply) {
        return operation.request.op() == OpCode.CLOSE_SESSION
                && reply.error() == ErrorCode.OK
                && connectionHistory.session().createdBy.isAfter(reply.zxid());
    }

    private @Nullable String problemWithRead(Request request, Reply reply) {
        if (request instanceof Request.Malformed) {
            return reply.error() == ErrorCode.MARSHALLING_ERROR
                    ? null
                    : "a malformed request must fail with MARSHALLING_ERROR";
        }
        if (request instanceof Request.WatchSelection selection) {
            ErrorCode expected = watchChecker.resultOf(selection);
            return reply.error() == expected ? null : "expected " + expected;
        }
        if (request.op() == OpCode.PING || request.op() == OpCode.SYNC || request instanceof Request.SetWatches) {
            return reply.error() == ErrorCode.OK ? null : "this request cannot fail";
        }
        Requester requester = new Requester(connectionHistory.sessionId, identities);
        ExpectedReply expected = reference.read(request, requester, reply.zxid());
        Response body = reply.body() instanceof Response.Identities(var shown) ? withoutAddress(shown) : reply.body();
        return expected.matches(reply.error(), body) ? null : "expected " + expected;
    }

    /// Removes the `ip` identity, because the checker does not know the client's address.
    private static Response withoutAddress(List<Identity> shown) {
        return new Response.Identities(shown.stream()
                .filter(identity -> !identity.scheme().equals("ip"))
                .toList());
    }
}
