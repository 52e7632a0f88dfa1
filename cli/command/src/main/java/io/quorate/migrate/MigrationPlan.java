package io.quorate.migrate;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.command.LocalFiles;
import io.quorate.command.ServerOption;
import io.quorate.installation.ConfiguredServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The servers of an ensemble, and the operator's commands to stop and start them.
///
/// ```
/// server.1=zk1:2181
/// server.2=zk2:2181
/// server.2.config=zk2.cfg
/// apache.stop=ssh {host} /opt/zookeeper/bin/zkServer.sh stop
/// quorate.start=ssh {host} /opt/quorate/bin/zkServer.sh start
/// server.2.apache.stop=ssh admin@{host} sudo systemctl stop zookeeper
/// ```
///
/// @param commands by action: `apache.stop`, `quorate.start`, `quorate.stop`, `apache.start`, and for checks only
/// `quorate.version`, `apache.version`, `shell`; commands for one server begin with `server.N.`
record MigrationPlan(List<Planned> servers, Map<String, String> commands) {
    /// The command that runs others on the machine of a server.
    static final String SHELL = "shell";

    private static final List<String> ACTIONS = List.of(
            "apache.stop", "apache.start", "apache.version", "quorate.stop", "quorate.start", "quorate.version", SHELL);

    MigrationPlan {
        servers = List.copyOf(servers);
        commands = Map.copyOf(commands);
    }

    /// @param config a copy of its zoo.cfg on this machine, to be checked; null if there is none
    record Planned(long id, ServerAddress address, @Nullable Path config) {
        String name() {
            return "server " + id + " (" + address + ")";
        }

        /// Empty if the plan names no configuration, or it cannot be read.
        Optional<ConfiguredServer> readConfig() throws IOException {
            return config != null && Files.isReadable(config)
                    ? Optional.of(ConfiguredServer.read(config, null, null))
                    : Optional.empty();
        }
    }

    /// @param file a plan; paths in it are relative to its directory
    static MigrationPlan read(Path file) {
        Map<String, String> lines = new TreeMap<>();
        try {
            LocalFiles.readProperties(file, StandardCharsets.UTF_8)
                    .forEach((key, value) ->
                            lines.put(key.toString(), value.toString().strip()));
        } catch (IOException | IllegalArgumentException failure) {
            throw new CommandException("The plan " + file + " cannot be read: " + failure.getMessage() + ".");
        }
        Map<Long, Planned> servers = new TreeMap<>();
        Map<String, String> commands = new TreeMap<>();
        for (Map.Entry<String, String> line : lines.entrySet()) {
            String key = line.getKey();
            if (ACTIONS.contains(key.replaceFirst("^server\\.\\d+\\.", ""))) {
                commands.put(key, line.getValue());
            } else if (key.matches("server\\.\\d{1,18}")) {
                long id = Long.parseLong(key.substring(7));
                String config = lines.get(key + ".config");
                servers.put(
                        id,
                        new Planned(
                                id,
                                ServerOption.parse(line.getValue()).getFirst(),
                                config == null ? null : file.toAbsolutePath().resolveSibling(config)));
            } else if (!key.matches("server\\.\\d{1,18}\\.config")) {
                throw new CommandException("The plan " + file + " has a line '" + key
                        + "', which is none of server.N, server.N.config, " + String.join(", ", ACTIONS)
                        + ", and these behind server.N. for one server.");
            }
        }
        if (servers.isEmpty()) {
            throw new CommandException("The plan " + file + " names no server: server.1=host:2181 and so on.");
        }
        return new MigrationPlan(List.copyOf(servers.values()), commands);
    }

    /// The command for one server, with all placeholders filled in; null if there is none.
    @Nullable
    String command(Planned server, String action) {
        String command = commands.getOrDefault("server." + server.id() + "." + action, commands.get(action));
        if (command == null) {
            return null;
        }
        Path config = server.config();
        return command.replace("{id}", Long.toString(server.id()))
                .replace("{host}", server.address().host())
                .replace("{port}", Integer.toString(server.address().port()))
                .replace("{config}", config == null ? "" : config.toString());
    }

    List<ServerAddress> addresses() {
        return servers.stream().map(Planned::address).toList();
    }

    /// Whether all servers are on this machine, and are stopped by signals.
    boolean isLocal() {
        return commands.containsValue(LocalPlan.END_PROCESS);
    }

    /// The ids of servers without a command for `action`.
    List<Long> without(String action) {
        return List.copyOf(new TreeSet<>(servers.stream()
                .filter(server -> command(server, action) == null)
                .map(Planned::id)
                .toList()));
    }
}
