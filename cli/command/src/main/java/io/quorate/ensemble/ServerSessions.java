package io.quorate.ensemble;

import io.quorate.client.Chroot;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Sasl;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The TLS settings, login and credentials for sessions with single servers. Thread-safe.
public final class ServerSessions {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Probe probe;
    private final UnaryOperator<ClientSettings> secure;
    private final @Nullable Credentials credentials;

    /// @param auth the value of `--auth`; null if there is none
    /// @throws CommandException naming the store, login or credentials that are invalid
    public ServerSessions(ClientConfiguration configuration, @Nullable String auth) {
        probe = configuration.probe();
        secure = configuration.sessions();
        String text = configuration.credentials(auth);
        credentials = text == null ? null : Credentials.parse(text);
    }

    Probe probe() {
        return probe;
    }

    public @Nullable Credentials credentials() {
        return credentials;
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
