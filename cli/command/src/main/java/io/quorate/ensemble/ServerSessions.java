package io.quorate.ensemble;

import io.quorate.client.Chroot;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.client.RequestException;
import io.quorate.client.Sasl;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.installation.EnsembleTarget;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The TLS settings, login and credentials for sessions with single servers. Thread-safe.
public record ServerSessions(
        Probe probe,
        UnaryOperator<ClientSettings> secure,
        @Nullable Credentials credentials) {
    private static final int TIMEOUT_MILLIS = 10_000;

    /// @param auth the value of `--auth`; null if there is none
    /// @throws CommandException naming the store, login or credentials that are invalid
    public ServerSessions(ClientConfiguration configuration, @Nullable String auth) {
        this(
                configuration.probe(),
                configuration.sessions(),
                Optional.ofNullable(configuration.credentials(auth))
                        .map(Credentials::parse)
                        .orElse(null));
    }

    public ServerSessions(EnsembleTarget target) {
        this(target.client(), target.auth());
    }

    /// Blocks until a session is open, and logged in.
    ///
    /// @throws CommandException if that fails
    public Client open(ClientSettings settings) throws InterruptedException {
        Client client = Client.open(settings, ignored -> {});
        try {
            ConnectionState state = client.awaitConnected(TIMEOUT_MILLIS);
            if (!state.isConnected()) {
                throw new CommandException(
                        state == ConnectionState.AUTH_FAILED
                                ? "The server rejects the login. Check the credentials in the client configuration."
                                : "No server opens a session: " + client.unanswered());
            }
            if (credentials != null) {
                Client.await(credentials.sendWith(client));
            }
            return client;
        } catch (CommandException | RequestException e) {
            client.close();
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /// Uses TLS only if four-letter words do.
    public ClientSettings settings(ServerAddress address) {
        ClientSettings plain = ClientSettings.of(new ConnectString(List.of(address), Chroot.NONE));
        ClientSettings secured = secure.apply(plain);
        if (secured.tls() == null
                || probe.requiresTls()
                || RunningServer.askBriefly(address, Probe.with(secured.tls()), TIMEOUT_MILLIS)
                        .answersAtAll()) {
            return secured;
        }
        Sasl sasl = secured.sasl();
        return sasl == null ? plain : plain.withSasl(sasl);
    }
}
