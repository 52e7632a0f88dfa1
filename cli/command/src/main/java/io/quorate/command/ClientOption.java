package io.quorate.command;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// `--client-configuration`, the same for every command that connects to a server.
public final class ClientOption {
    @Option(
            names = "--client-configuration",
            paramLabel = "FILE",
            description = "Certificates and credentials for secured servers, as properties of ZooKeeper's clients"
                    + " (default: " + ClientConfiguration.VARIABLE + ").")
    private @Nullable Path file;

    /// @throws CommandException if the file cannot be read
    public ClientConfiguration read() {
        return ClientConfiguration.read(file, System.getenv());
    }
}
