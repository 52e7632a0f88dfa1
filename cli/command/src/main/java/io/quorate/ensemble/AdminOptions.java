package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.ClientOption;
import io.quorate.command.ServerOption;
import io.quorate.installation.LocalConfigs;
import io.quorate.runtime.configuration.ServerConfig;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of a command that uses client ports and admin ports.
final class AdminOptions {
    @Mixin
    private ServerOption servers = new ServerOption();

    @Mixin
    private ClientOption client = new ClientOption();

    @Option(
            names = {"--config", "-c"},
            paramLabel = "ZOO_CFG",
            description = "The configuration of a server on this machine, for its ports and its token.")
    private @Nullable Path configFile;

    @Option(
            names = "--admin",
            paramLabel = "[https://]HOST:PORT",
            description = "The admin port of any server (default: of a server on this machine, from envi, or 8080).")
    private @Nullable String admin;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The token of that admin port, if it has one (default: its admin.tokenPath).")
    private @Nullable Path tokenFile;

    @Option(
            names = "--auth",
            paramLabel = "USER:PASSWORD",
            description =
                    "An identity for ACLs, with the scheme digest (default: QUORATE_AUTH, which ps does not show).")
    private @Nullable String auth;

    /// @throws io.quorate.command.CommandException if an option is invalid
    AdminAccess read(CommandLine commandLine, int defaultPort) {
        ClientConfiguration configuration = client.read();
        ServerConfig config = configFile == null ? null : LocalConfigs.read(configFile, List.of());
        boolean listsServers = commandLine.getParseResult().hasMatchedOption("--server");
        List<ServerAddress> own = config == null ? List.of() : LocalConfigs.clientAddresses(config);
        ServerSessions sessions = new ServerSessions(configuration, auth);
        List<ServerAddress> listed = listsServers || own.isEmpty()
                ? servers.addresses()
                : List.of(sessions.probe().requiresTls() ? own.getLast() : own.getFirst());
        return new AdminAccess(
                listed,
                config,
                admin == null ? null : AdminPort.parse(admin),
                tokenFile,
                configuration,
                sessions,
                defaultPort);
    }
}
