package io.quorate.installation;

import io.quorate.command.ClientConfiguration;
import io.quorate.command.ConfigOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options with which every command finds an ensemble, and logs in.
public final class EnsembleOptions {
    private static final String SERVER = "--server";
    private static final String SHORT_SERVER = "-s";

    @Option(
            names = {SERVER, SHORT_SERVER},
            paramLabel = "HOST:PORT[,...]",
            description = "One or more servers of the ensemble (default: that of --config, QUORATE_SERVER, that of this"
                    + " installation, or localhost:2181).")
    private @Nullable String servers;

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Option(
            names = "--client-configuration",
            paramLabel = "FILE",
            description = "Certificates and credentials for secured servers, as properties of ZooKeeper's clients"
                    + " (default: " + ClientConfiguration.VARIABLE + ").")
    private @Nullable Path clientFile;

    @Option(
            names = "--auth",
            paramLabel = "USER:PASSWORD",
            description =
                    "An identity for ACLs, with the scheme digest (default: QUORATE_AUTH, which ps does not show).")
    private @Nullable String auth;

    /// Reads the arguments without picocli, if there are none, or only `--server` and its value. Otherwise empty.
    public static Optional<EnsembleOptions> ofPlain(List<String> arguments) {
        EnsembleOptions options = new EnsembleOptions();
        if (arguments.size() == 2
                && List.of(SERVER, SHORT_SERVER).contains(arguments.getFirst())
                && !arguments.getLast().startsWith("-")
                && !arguments.getLast().startsWith("@")) {
            options.servers = arguments.getLast();
            return Optional.of(options);
        }
        return arguments.isEmpty() ? Optional.of(options) : Optional.empty();
    }

    /// Whether `--server` is given.
    public boolean namesServers() {
        return servers != null;
    }

    /// Whether `--config` is given.
    public boolean namesConfig() {
        return config.file() != null;
    }

    /// @throws CommandException if the client configuration cannot be read
    public EnsembleTarget target() {
        return EnsembleTarget.of(
                servers, config.file(), ClientConfiguration.read(clientFile, System.getenv()), auth, System.getenv());
    }
}
