package io.quorate.console;

import io.quorate.admin.ConnectedSession;
import io.quorate.admin.Fields;
import io.quorate.probe.ConnectionLine;
import io.quorate.probe.FourLetterWord;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The sessions that are connected to one server.
///
/// @param listed whether `sessions` has all of them
/// @param problem why some are unknown, or lack their details
record ServerSessions(
        long server,
        List<ConnectedSession> sessions,
        boolean listed,
        @Nullable PeerProblem problem) {
    static ServerSessions of(long server, List<ConnectedSession> sessions) {
        return new ServerSessions(server, sessions, true, null);
    }

    static ServerSessions missing(long server, PeerProblem problem) {
        return new ServerSessions(server, List.of(), false, problem);
    }

    /// Sends `conn`, or else `cons`, which ZooKeeper knows too.
    ///
    /// @param known why the server cannot be sent `conn`; null if it can
    /// @param replies gives the server's reply to a word
    static ServerSessions ask(long server, @Nullable PeerProblem known, UnaryOperator<String> replies) {
        if (known != null) {
            return askCons(server, known, replies);
        }
        String reply = replies.apply(ConnectedSession.WORD);
        return ConnectedSession.parse(reply)
                .map(sessions -> bounded(server, sessions.stream(), null))
                .orElseGet(() -> askCons(server, PeerProblem.ofReply(reply), replies));
    }

    private static ServerSessions askCons(long server, PeerProblem problem, UnaryOperator<String> replies) {
        if (problem == PeerProblem.NO_REPLY || problem == PeerProblem.NOT_SERVING || problem == PeerProblem.TLS_FAILS) {
            return missing(server, problem);
        }
        String reply = replies.apply("cons");
        if (FourLetterWord.isNotAllowed(reply)) {
            return missing(server, problem);
        }
        if (reply.isEmpty() || FourLetterWord.isNotServing(reply)) {
            return missing(server, PeerProblem.ofReply(reply));
        }
        Stream<ConnectedSession> sessions = ConnectionLine.in(reply)
                .flatMap(line -> ConnectedSession.ofCons(line.address(), line.fields()).stream());
        return bounded(server, sessions, problem);
    }

    private static ServerSessions bounded(long server, Stream<ConnectedSession> all, @Nullable PeerProblem problem) {
        List<ConnectedSession> kept = all.limit(ConnectedSession.MAX_REPORTED).toList();
        boolean complete = kept.size() < ConnectedSession.MAX_REPORTED;
        return new ServerSessions(server, kept, complete, complete ? problem : PeerProblem.TOO_MANY);
    }

    Fields fields() {
        return new Fields()
                .with("id", server)
                .with("connected", listed ? sessions.size() : null)
                .with("problem", problem == null ? null : problem.jsonName());
    }
}
