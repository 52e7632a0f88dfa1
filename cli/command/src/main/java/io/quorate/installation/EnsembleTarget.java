package io.quorate.installation;

import io.quorate.client.ConnectString;
import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.ServerOption;
import io.quorate.probe.Hosts;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.survey.Surveyor;
import io.quorate.zab.quorum.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The ensemble that a command is meant for. The first of these decides: `--server`, `--config`, `QUORATE_SERVER`, the
/// {@link Installation}, and `localhost:2181`.
public final class EnsembleTarget {
    private final @Nullable String servers;
    private final @Nullable Path configOption;
    private final ClientConfiguration client;
    private final @Nullable String auth;

    /// Finding it reads the command lines of all processes, so that is done once.
    private @Nullable ConfiguredServer configured;

    private boolean wasSearched;

    private EnsembleTarget(
            @Nullable String servers, @Nullable Path configOption, ClientConfiguration client, @Nullable String auth) {
        this.servers = servers;
        this.configOption = configOption;
        this.client = client;
        this.auth = auth;
    }

    public static EnsembleTarget of(
            @Nullable String servers,
            @Nullable Path config,
            ClientConfiguration client,
            @Nullable String auth,
            Map<String, String> environment) {
        String variable = environment.getOrDefault(ServerOption.VARIABLE, "");
        boolean usesVariable = servers == null && config == null && !variable.isBlank();
        return new EnsembleTarget(usesVariable ? variable : servers, config, client, auth);
    }

    /// From the option or the variable.
    public @Nullable String servers() {
        return servers;
    }

    /// The value of `--config`.
    public @Nullable Path configOption() {
        return configOption;
    }

    public ClientConfiguration client() {
        return client;
    }

    /// The value of `--auth`.
    public @Nullable String auth() {
        return auth;
    }

    /// The configuration of one of its servers. That of the installation may belong to another ensemble than named
    /// servers.
    public Optional<Path> configFile() {
        return configOption != null || servers != null
                ? Optional.ofNullable(configOption)
                : Installation.serverConfig().filter(Files::isReadable);
    }

    /// As it was at the first call.
    public synchronized Optional<ConfiguredServer> configured() {
        if (!wasSearched) {
            configured = configFile().map(this::read).orElse(null);
            wasSearched = true;
        }
        return Optional.ofNullable(configured);
    }

    private ConfiguredServer read(Path file) {
        try {
            ConfiguredServer server = ConfiguredServer.read(file, null, null);
            if (configOption != null && server.entries().isEmpty()) {
                throw new IOException(server.configError().orElse("it is empty"));
            }
            return server;
        } catch (IOException e) {
            throw new CommandException("Cannot use " + file + ": " + e.getMessage());
        }
    }

    /// The servers to ask first.
    public ConnectString connectString() {
        return ServerOption.connectString(text());
    }

    public List<ServerAddress> addresses() {
        return connectString().servers();
    }

    /// The connect string as it was given, or the address of the configured server.
    public String text() {
        if (servers != null) {
            return servers;
        }
        ConfiguredServer server = configured().orElse(null);
        if (server == null) {
            return usualServer();
        }
        return addressOf(server)
                .orElseThrow(() -> new CommandException("Cannot use " + server.name() + ": "
                        + server.configError().orElse("it names no client port")))
                .toString();
    }

    /// False if the configuration that decides has no client port.
    public boolean hasAddress() {
        return servers != null
                || configured().map(server -> addressOf(server).isPresent()).orElse(true);
    }

    /// Only without an installation: a server at the default address may be another's, and would get its login.
    private static String usualServer() {
        Optional<Path> unreadable = Installation.zooCfg().filter(file -> !Files.isReadable(file));
        if (unreadable.isPresent()) {
            throw new CommandException("This user may not read " + unreadable.get()
                    + ". Run the command as the server's user, or give --server HOST:PORT.");
        }
        return ServerOption.DEFAULT;
    }

    private Optional<ServerAddress> addressOf(ConfiguredServer server) {
        ServerConfig config = server.config();
        if (config == null) {
            return addressInText(server);
        }
        Optional<ServerAddress> own = LocalConfigs.clientAddress(config, client.usesTls());
        Member self = config.membership()
                .configurations()
                .current()
                .member(config.membership().self());
        // A certificate seldom names localhost.
        return own.map(address -> self != null
                        && server.isEnsemble()
                        && client.usesTls()
                        && new Surveyor(client.probe()).ask(address).refuses()
                ? LocalConfigs.address(self.address().host(), address.port())
                : address);
    }

    /// For a file with which no server would start here, such as a copy on a machine without `myid`.
    private Optional<ServerAddress> addressInText(ConfiguredServer server) {
        String key = client.usesTls() && server.number("secureClientPort", 0) > 0 ? "secureClientPort" : "clientPort";
        Optional<ServerEntry> member =
                server.servers().stream().min(Comparator.comparing(entry -> !Hosts.isThisMachine(entry.host())));
        String listed = member.map(entry -> client.usesTls() ? entry.secureClientAddress() : entry.clientAddress())
                .orElse("");
        String port = server.setting(key, listed.substring(listed.lastIndexOf(':') + 1));
        // A server that is not in its own list runs here all the same.
        boolean runsHere = server.entries().containsKey(key)
                && server.data() != null
                && Files.exists(server.data().resolve("myid"));
        String host = server.setting(
                key + "Address",
                member.map(ServerEntry::host)
                        .filter(other -> !runsHere || Hosts.isThisMachine(other))
                        .orElse("localhost"));
        if (port.matches("[1-9]\\d{0,4}")) {
            return Optional.of(LocalConfigs.address(host.replaceAll("[\\[\\]]", ""), Integer.parseInt(port)));
        }
        return Optional.empty();
    }
}
