package io.quorate.simulation.history;

import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage.Notification;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.reference.State;
import io.quorate.simulation.reference.Watch;
import io.quorate.simulation.reference.WatchEvent;
import io.quorate.simulation.reference.WatchMatcher;
import io.quorate.simulation.reference.WatchRegistration;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The watches of one connection, and the events that the connection must receive.
///
/// It processes the same txns as the server, in order. So it knows which events must precede each reply, and
/// which event comes next.
final class WatchChecker {
    private record ExpectedEvent(WatchEvent event, Zxid zxid) {
        boolean is(Notification notification) {
            return notification.equals(new Notification(event.type(), event.path(), zxid));
        }
    }

    private final ConnectionHistory connectionHistory;
    private final CommittedTxns commits;
    private final Set<Watch> watches = new LinkedHashSet<>();
    private final ArrayDeque<ExpectedEvent> expected = new ArrayDeque<>();
    private Zxid reached = Zxid.ZERO;

    WatchChecker(ConnectionHistory connectionHistory, CommittedTxns commits) {
        this.connectionHistory = connectionHistory;
        this.commits = commits;
    }

    // ---- the watches

    /// The result of addWatch, checkWatches or removeWatches, which depends only on the watches.
    ErrorCode resultOf(Request.WatchSelection request) {
        return switch (request.op()) {
            case ADD_WATCH ->
                request.selector() < 0 || request.selector() > 1 ? ErrorCode.MARSHALLING_ERROR : ErrorCode.OK;
            case CHECK_WATCHES, REMOVE_WATCHES -> {
                if (request.selector() < 1 || request.selector() > 5) {
                    yield ErrorCode.MARSHALLING_ERROR;
                }
                yield watches.stream().anyMatch(selectedBy(request)) ? ErrorCode.OK : ErrorCode.NO_WATCHER;
            }
            default -> ErrorCode.UNIMPLEMENTED;
        };
    }

    /// A null path is treated as the empty path.
    private static Predicate<Watch> selectedBy(Request.WatchSelection request) {
        String path = request.path() == null ? "" : request.path();
        return watch -> watch.path().equals(path) && WatchRegistration.selects(request.selector(), watch.kind());
    }

    /// Adds or removes the watches that the server added or removed when it sent this reply.
    void update(Request request, Reply reply) {
        watches.addAll(WatchRegistration.setBy(request, reply.error()));
        if (request instanceof Request.WatchSelection selection
                && selection.op() == OpCode.REMOVE_WATCHES
                && reply.error() == ErrorCode.OK) {
            watches.removeIf(selectedBy(selection));
        }
    }

    /// Restores the watches of setWatches, and returns the events before its reply: only those of one-shot watches.
    List<Notification> restore(Request.SetWatches request, State state, List<Identity> identities) {
        return WatchRegistration.restore(request, state, watches).stream()
                .filter(event -> event.reaches(identities))
                .map(event -> new Notification(event.type(), event.path(), Zxid.UNKNOWN))
                .toList();
    }

    // ---- expected events

    /// Queues the events of all txns up to `zxid`.
    private void advance(Zxid zxid) {
        if (!watches.isEmpty()) {
            for (CommittedTxns.Commit commit : commits.between(reached, zxid)) {
                for (WatchEvent event : WatchMatcher.fire(watches, commit.changes())) {
                    expected.add(new ExpectedEvent(event, commit.zxid()));
                }
            }
        }
        reached = Zxid.max(reached, zxid);
    }

    /// Checks a watch event that the client received.
    ///
    /// @param possible the identities that the client may have had when the event was sent
    /// @param certain the identities that it certainly had
    void onEvent(Notification notification, List<Identity> possible, List<Identity> certain) {
        advance(notification.zxid());
        while (!expected.isEmpty() && !expected.getFirst().is(notification)) {
            checkMayBeMissing(expected.removeFirst(), certain, notification);
        }
        ExpectedEvent next = expected.poll();
        if (next == null) {
            throw Guarantee.I_WATCH.violation(
                    "%s received %s without a matching watch", connectionHistory, notification);
        }
        if (!next.event().reaches(possible)) {
            throw Guarantee.I_WATCH.violation(
                    "%s received %s without READ permission in %s",
                    connectionHistory, notification, next.event().acl());
        }
    }

    /// All events up to the zxid of a reply must have arrived before it.
    void onReply(Reply reply, List<Identity> certain) {
        advance(reply.zxid());
        while (!expected.isEmpty()) {
            checkMayBeMissing(expected.removeFirst(), certain, reply);
        }
    }

    /// An event may be missing only if the client may have lacked READ permission. The watch is consumed
    /// anyway.
    private void checkMayBeMissing(ExpectedEvent missing, List<Identity> certain, Object told) {
        WatchEvent event = missing.event();
        if (event.reaches(certain)) {
            throw Guarantee.I_WATCH.violation(
                    "%s received %s, but missed the event %s for %s in txn %s",
                    connectionHistory, told, event.type(), event.path(), missing.zxid());
        }
    }
}
