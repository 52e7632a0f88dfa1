package io.quorate.recover;

import io.quorate.command.CommandException;
import io.quorate.model.ServerId;
import io.quorate.probe.Concurrently;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.peers.MemberQuery;
import io.quorate.runtime.peers.PeerSecurityFactory;
import io.quorate.sasl.LoginFailure;
import io.quorate.transport.PeerFailure;
import io.quorate.transport.PeerFailures;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.election.ElectionPort;
import io.quorate.transport.tls.UnusableKeysException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/// What the commands find out about the other members; see {@link MemberQuery}.
public final class MemberSurvey {
    /// The default of `cnxTimeout`. A shorter one may not suffice for the first handshake of a command.
    private static final int TRIAL_TIMEOUT_MILLIS = 5_000;

    private static final int POLL_MILLIS = 20;

    private MemberSurvey() {}

    /// Blocks until each member has replied or timed out.
    ///
    /// @param lost servers that count as unreachable unless they reply
    static List<MemberState> of(ServerConfig config, Set<ServerId> lost) throws InterruptedException {
        if (config.membership().standalone()) {
            return List.of();
        }
        ServerConfig.Membership membership = config.membership();
        return ask(queryOfOthers(membership, membership.connectTimeoutMillis()), security(config), lost);
    }

    /// A member that has not replied.
    ///
    /// @param isOpen whether its election port accepts connections
    public record Unanswered(ServerId server, PeerFailure failure, boolean isOpen) {}

    /// Connects to each other member as a server would, and returns the failures.
    public static List<Unanswered> tryConnections(ServerConfig.Membership membership, PeerSecurity security)
            throws InterruptedException {
        MemberQuery query = queryOfOthers(membership, TRIAL_TIMEOUT_MILLIS);
        return Concurrently.ask(query.servers(), server -> tryConnection(query, server, security)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /// Each member has its own port, so that a rejected attempt is not repeated while another member is slow.
    private static Optional<Unanswered> tryConnection(MemberQuery query, ServerId server, PeerSecurity security)
            throws InterruptedException {
        PeerFailure failure = PeerFailure.NO_ANSWER;
        boolean isOpen = false;
        try (ElectionPort port = query.open(security)) {
            for (int millis = 0; millis < 2 * TRIAL_TIMEOUT_MILLIS; millis += POLL_MILLIS) {
                if (millis % (TRIAL_TIMEOUT_MILLIS / 2) == 0) {
                    query.send(port, server);
                }
                Thread.sleep(POLL_MILLIS);
                if (query.replyOf(server).isDone()) {
                    return Optional.empty();
                }
                for (PeerFailures.Current current : port.failures().current()) {
                    failure = current.failure();
                    isOpen = isOpen || query.isReachable(server);
                    if (!isOpen || failure.cause() != PeerFailure.Cause.CONNECTION) {
                        return Optional.of(new Unanswered(server, failure, isOpen));
                    }
                }
            }
        }
        return Optional.of(new Unanswered(server, failure, true));
    }

    private static PeerSecurity security(ServerConfig config) {
        try {
            return PeerSecurityFactory.of(config.peerTls(), config.peerSasl(), Set::of, news -> {});
        } catch (UnusableKeysException | LoginFailure e) {
            throw new CommandException("Cannot ask the other servers: " + e.getMessage());
        }
    }

    private static MemberQuery queryOfOthers(ServerConfig.Membership membership, int timeoutMillis) {
        return new MemberQuery(membership.configurations(), server -> !server.equals(membership.self()), timeoutMillis);
    }

    private static List<MemberState> ask(MemberQuery query, PeerSecurity security, Set<ServerId> lost)
            throws InterruptedException {
        try (ElectionPort port = query.open(security)) {
            return Concurrently.ask(query.servers(), server -> ask(query, port, server, lost.contains(server)));
        }
    }

    private static MemberState ask(MemberQuery query, ElectionPort port, ServerId server, boolean isLost)
            throws InterruptedException, ExecutionException {
        if (!query.isReachable(server)) {
            return MemberState.of(server, MemberState.Kind.UNREACHABLE);
        }
        return query.ask(port, server)
                .map(reply -> MemberState.of(server, reply))
                .orElse(MemberState.of(server, isLost ? MemberState.Kind.UNREACHABLE : MemberState.Kind.SILENT));
    }
}
