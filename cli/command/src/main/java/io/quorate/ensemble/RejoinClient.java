package io.quorate.ensemble;

import io.quorate.admin.RejoinWord;
import io.quorate.admin.RejoinWord.Reply;
import io.quorate.admin.RejoinWord.Request;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.command.PrintableText;
import io.quorate.installation.LocalConfigs;
import io.quorate.model.ServerId;
import io.quorate.probe.Probe;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.http.RejoinCalls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Sends the requests of `quorate rejoin` to one server, with all credentials that this user has.
///
/// @param local the configurations of this machine that may belong to the ensemble
record RejoinClient(
        ServerId server,
        ServerAddress address,
        Probe probe,
        List<ServerConfig> local,
        @Nullable Credentials credentials) {
    /// Longer than a server waits for its replica.
    private static final int TIMEOUT_MILLIS = 15_000;

    /// Changes nothing.
    ///
    /// @throws CommandException if the server does not reply, or is another one
    Reply query() {
        return send(Request.QUERY);
    }

    /// Returns when the server has given up its history.
    ///
    /// @throws CommandException with the reason and the remedy
    void rejoin() {
        // Credentials go only to a server that has just replied with its id.
        String challenge = query().challenge();
        String name = UUID.randomUUID().toString();
        Optional<Path> file = createFile(name);
        try {
            Reply reply = send(new Request(challenge, name, signature(challenge), login()));
            switch (reply.result()) {
                case OK -> {}
                case REFUSED ->
                    throw new CommandException(
                            "Server " + server + " refuses to rejoin: " + PrintableText.of(reply.reason()) + ".");
                case NOT_AUTHORIZED -> throw notAllowed();
            }
        } finally {
            file.ifPresent(path -> path.toFile().delete());
        }
    }

    private CommandException notAllowed() {
        return new CommandException("Not allowed: server " + server + " rejoins only for an operator. "
                + (credentials == null ? "" : "This user is none, or the password is wrong. ")
                + "Run this command on that server's machine, as its user or as root. Or give --auth USER:PASSWORD (or "
                + ClientConfiguration.AUTH_VARIABLE + ") of the super user. With quorum.auth.secretPath, the machine of"
                + " any other server will do.");
    }

    private Optional<Path> createFile(String name) {
        return local.stream()
                .filter(config -> config.membership().self().equals(server) && LocalServers.listensAt(config, address))
                .findFirst()
                .flatMap(config -> RejoinWord.fileOf(
                        LocalConfigs.resolve(config, config.directories().data()), name))
                .filter(RejoinClient::tryToCreate);
    }

    private static boolean tryToCreate(Path file) {
        try {
            Files.createFile(file);
            return true;
        } catch (IOException _) {
            // Another credential may do.
            return false;
        }
    }

    private String signature(String challenge) {
        return local.stream()
                .flatMap(config -> RejoinCalls.secretOf(config).stream())
                .findFirst()
                .map(secret -> RejoinWord.sign(secret, server, challenge))
                .orElse("");
    }

    private String login() {
        return credentials == null ? "" : new String(credentials.secret(), StandardCharsets.UTF_8);
    }

    private Reply send(Request request) {
        try {
            Reply reply = Reply.decode(probe.ask(address, request.encode(), TIMEOUT_MILLIS))
                    .orElseThrow(() -> new IOException("it has closed the connection"));
            if (reply.serverId() != server.value()) {
                throw new CommandException(address + " is server " + reply.serverId() + ", not server " + server
                        + ". Name that server with --server HOST:PORT.");
            }
            return reply;
        } catch (IOException e) {
            throw new CommandException("Server " + server + " (" + address + ") does not reply to this command: "
                    + e.getMessage() + ". ZooKeeper, and Quorate 0.6.0 and older, lack it: stop such a server, move its"
                    + " version-2 aside in dataDir and dataLogDir, and start it.");
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
