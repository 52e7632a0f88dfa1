package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.admin.RejoinWord;
import io.quorate.admin.RejoinWord.Reply;
import io.quorate.admin.RejoinWord.Request;
import io.quorate.admin.RejoinWord.Result;
import io.quorate.model.Identity;
import io.quorate.model.ServerId;
import io.quorate.probe.Probe;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.runtime.http.RejoinCalls;
import io.quorate.transport.web.WebRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a waiting server to rejoin, as `quorate rejoin` does.
record RejoinRoute(RejoinCalls own, OperatorCheck operator, PeerServers peers) {
    private static final Logger LOG = LoggerFactory.getLogger(RejoinRoute.class);

    /// Longer than a server waits for its replica.
    private static final int TIMEOUT_MILLIS = 15_000;

    /// Returns when the server has given up its history.
    Fields answer(WebRequest request) throws HttpErrorException, InterruptedException {
        if (!request.method().equals("POST")) {
            throw new HttpErrorException(405, "A rejoin needs the method POST.");
        }
        String parameter = request.parameters().getOrDefault("server", "");
        if (!parameter.matches("\\d{1,18}")) {
            throw new HttpErrorException(400, "The parameter server must be the id of a server.");
        }
        List<Identity> identities = operator.requireWithoutSession(request);
        String user = ClientNames.of(identities, own.stats().config().auth());
        String address = request.from().getHostAddress();
        ServerId server = new ServerId(Long.parseLong(parameter));
        Result result;
        if (server.equals(own.stats().config().membership().self())) {
            result = own.rejoin(user, address).result();
        } else {
            result = forward(server, Visitor.credentials(request));
            LOG.info("The operator {} at {} asks server {} to rejoin: {}", user, address, server, result);
            own.audit(user, address, result == Result.OK);
        }
        return switch (result) {
            case OK -> new Fields().with("server", server.value());
            case REFUSED ->
                throw new HttpErrorException(
                                409, "NOT_WAITING", "Server " + server + " does not wait for this command.")
                        .with("server", server.value());
            case NOT_AUTHORIZED ->
                throw new HttpErrorException(
                                502,
                                "REJOIN_ELSEWHERE",
                                "This console cannot act for server " + server + ". Run quorate rejoin " + server + ".")
                        .with("server", server.value());
        };
    }

    /// The other server has its own token, so this server proves the servers' secret or the visitor's login.
    private Result forward(ServerId server, String login) {
        PeerServers.Port port = peers.others().stream()
                .filter(peer -> peer.id() == server.value())
                .findFirst()
                .flatMap(peers::likelyPort)
                .orElse(null);
        if (port == null) {
            return Result.NOT_AUTHORIZED;
        }
        return send(port, Request.QUERY)
                .filter(reply -> reply.serverId() == server.value())
                .flatMap(reply ->
                        send(port, new Request(reply.challenge(), "", signature(server, reply.challenge()), login)))
                .map(Reply::result)
                .orElse(Result.NOT_AUTHORIZED);
    }

    private String signature(ServerId server, String challenge) {
        return RejoinCalls.secretOf(own.stats().config())
                .map(secret -> RejoinWord.sign(secret, server, challenge))
                .orElse("");
    }

    private Optional<Reply> send(PeerServers.Port port, Request request) {
        Probe probe = peers.probe().probe(port.tls());
        try {
            return Reply.decode(probe.ask(port.address(), request.encode(), TIMEOUT_MILLIS));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
