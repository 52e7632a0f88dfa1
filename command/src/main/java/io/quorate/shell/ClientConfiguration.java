package io.quorate.shell;

import io.quorate.client.ClientSettings;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The client configuration of `quorate lock`, until it uses `ClientOption`.
public final class ClientConfiguration {
    private final io.quorate.command.ClientConfiguration configuration;

    private ClientConfiguration(io.quorate.command.ClientConfiguration configuration) {
        this.configuration = configuration;
    }

    public static ClientConfiguration read(@Nullable Path file) throws IOException {
        try {
            return new ClientConfiguration(io.quorate.command.ClientConfiguration.read(file, System.getenv()));
        } catch (CommandException e) {
            throw new IOException(e.sentence(), e);
        }
    }

    public ClientSettings apply(ClientSettings settings) throws CommandException {
        return configuration.sessions().apply(settings);
    }
}
