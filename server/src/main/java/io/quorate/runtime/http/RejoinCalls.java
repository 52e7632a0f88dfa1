package io.quorate.runtime.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.admin.RejoinWord;
import io.quorate.admin.RejoinWord.Reply;
import io.quorate.admin.RejoinWord.Request;
import io.quorate.admin.RejoinWord.Result;
import io.quorate.admin.RejoinWord.State;
import io.quorate.admin.conditions.ImpasseAdvice;
import io.quorate.auth.AuthSettings;
import io.quorate.auth.Authentication;
import io.quorate.auth.DigestScheme;
import io.quorate.model.ServerId;
import io.quorate.replica.Impasse;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Status;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.runtime.audit.AuditLog;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.sasl.LoginFailure;
import io.quorate.sasl.SecretFile;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authorizes, runs and audits the requests of `quorate rejoin`; see {@link RejoinWord}. Thread-safe.
public record RejoinCalls(LiveServerStats stats, @Nullable AuditLog log) {
    private static final Logger LOG = LoggerFactory.getLogger(RejoinCalls.class);

    /// Answers the word. Blocks until the replica has replied.
    public String answer(String argument, InetAddress from) {
        return Request.decode(argument)
                .map(request -> answer(request, from.getHostAddress()))
                .orElseGet(() -> reply(Result.REFUSED, "the request is malformed"))
                .encode();
    }

    private Reply answer(Request request, String address) {
        if (request.challenge().isEmpty()) {
            return reply(Result.OK, "");
        }
        Optional<String> user = byLogin(request).or(() -> byFile(request)).or(() -> bySecret(request));
        if (user.isEmpty()) {
            audit("", address, false);
            return reply(Result.NOT_AUTHORIZED, "the sender is not an operator");
        }
        if (!stats.rejoinRequests().takeChallenge(request.challenge())) {
            audit(user.get(), address, false);
            return reply(Result.REFUSED, "it has restarted, or has received another request");
        }
        return rejoin(user.get(), address);
    }

    /// Runs a request that the caller has authorized.
    public Reply rejoin(String user, String address) {
        Optional<String> refusal = stats.rejoinRequests().send();
        LOG.info(
                "The operator {} at {} has run quorate rejoin: {}",
                user,
                address,
                refusal.map(reason -> "refused, because " + reason).orElse("accepted"));
        audit(user, address, refusal.isEmpty());
        return reply(refusal.isEmpty() ? Result.OK : Result.REFUSED, refusal.orElse(""));
    }

    public void audit(String user, String address, boolean successful) {
        if (log != null) {
            log.rejoinRequested(user, address, successful);
        }
    }

    private Optional<String> byLogin(Request request) {
        AuthSettings auth = stats.config().auth();
        if (!request.login().isEmpty()
                && auth.authenticate(DigestScheme.NAME, request.login().getBytes(UTF_8), "")
                        instanceof Authentication.Accepted(var identities)
                && HttpAuthorizer.isNamed(auth, identities, HttpAuthorizer.rootAcl(stats.appliedTree()))) {
            return Optional.of(ClientNames.of(identities, auth));
        }
        return Optional.empty();
    }

    /// The file is deleted, so it is valid once.
    private Optional<String> byFile(Request request) {
        return RejoinWord.fileOf(stats.config().directories().data(), request.file())
                .filter(file -> file.toFile().delete())
                .map(_ -> "file:dataDir");
    }

    private Optional<String> bySecret(Request request) {
        ServerConfig config = stats.config();
        return secretOf(config)
                .map(secret -> RejoinWord.sign(secret, config.membership().self(), request.challenge()))
                .filter(expected -> MessageDigest.isEqual(
                        expected.getBytes(UTF_8), request.signature().getBytes(UTF_8)))
                .map(_ -> "secret:quorum");
    }

    /// The content of `quorum.auth.secretPath`; empty if there is none, or this user cannot read it.
    public static Optional<String> secretOf(ServerConfig config) {
        ServerConfig.PeerSasl sasl = config.peerSasl();
        Path file = sasl == null ? null : sasl.secretFile();
        try {
            return file == null ? Optional.empty() : Optional.of(new SecretFile(file).secret());
        } catch (LoginFailure _) {
            return Optional.empty();
        }
    }

    private Reply reply(Result result, String reason) {
        ServerId self = stats.config().membership().self();
        Impasse impasse = stats.recentEvents().impasse();
        List<ServerId> rivals =
                impasse != null && impasse.cause() == Impasse.Cause.DIFFERENT_HISTORIES ? impasse.servers() : List.of();
        return new Reply(
                self.value(),
                result,
                reason,
                state(stats.status(), impasse != null && impasse.awaitsRejoinOf(self)),
                stats.rejoinRequests().challenge(),
                impasse == null || impasse.sides().isEmpty()
                        ? ""
                        : ImpasseAdvice.holdings(impasse).toString(),
                impasse == null ? "" : ImpasseAdvice.of(impasse).toString(),
                rivals.stream().map(ServerId::value).toList());
    }

    private static State state(Status status, boolean waits) {
        if (status.isActive()) {
            return State.SERVES;
        }
        if (status.rejoining().reason() == Rejoin.SUPERSEDED) {
            return State.JOINS;
        }
        return waits ? State.WAITS : State.LOOKS;
    }
}
