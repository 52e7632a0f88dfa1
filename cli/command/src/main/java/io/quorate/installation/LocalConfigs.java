package io.quorate.installation;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.probe.Hosts;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The configurations of servers on this machine, with their system properties applied.
public final class LocalConfigs {
    private LocalConfigs() {}

    /// @param arguments the server's command line, as far as it is known
    public static ServerConfig read(Path file, List<String> arguments) {
        try {
            List<String> flags = new ArrayList<>(JvmFlags.beside(file).words());
            flags.addAll(arguments);
            return ForeignConfig.read(file, new JvmFlags(List.of(), flags).properties())
                    .config();
        } catch (IOException | InvalidConfigException e) {
            throw new CommandException("Cannot use " + file + ": " + e.getMessage());
        }
    }

    /// Those of the running server processes that this user can read and trust.
    public static List<ServerConfig> running() {
        Optional<String> user = ProcessHandle.current().info().user();
        return ProcessHandle.allProcesses()
                .flatMap(process -> of(process, user).stream())
                .toList();
    }

    /// The installation's configuration, if this user can read it.
    public static Optional<ServerConfig> installed() {
        try {
            return Installation.serverConfig().map(file -> read(file, List.of()));
        } catch (CommandException ignored) {
            return Optional.empty();
        }
    }

    /// A relative path in a configuration starts at the working directory of the server that runs with it.
    public static Path resolve(ServerConfig config, Path path) {
        Path file = config.file();
        if (path.isAbsolute() || file == null) {
            return path;
        }
        Optional<String> user = ProcessHandle.current().info().user();
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            try {
                Path other = of(process, user).map(ServerConfig::file).orElse(null);
                if (other != null && Files.isSameFile(file, other)) {
                    return ServerProcessFinder.resolve(process.pid(), path.toString());
                }
            } catch (IOException ignored) {
                // The process has ended, or its directory is not visible.
            }
        }
        return path;
    }

    /// A configuration says where secrets are read and sent, and anybody can start a process that looks like a server.
    /// So the process must be this user's, or the file must be root's.
    private static Optional<ServerConfig> of(ProcessHandle process, Optional<String> user) {
        List<String> arguments = ServerProcessFinder.arguments(process);
        if (arguments.size() < 2 || !ServerProcessFinder.namesMainClass(arguments.get(arguments.size() - 2))) {
            return Optional.empty();
        }
        try {
            Path file = ServerProcessFinder.resolve(process.pid(), arguments.getLast());
            if (user.isPresent() && process.info().user().equals(user)) {
                return Optional.of(read(file, arguments));
            }
            Path real = file.toRealPath();
            return isRoots(real) && isRoots(real.resolveSibling("."))
                    ? Optional.of(read(real, List.of()))
                    : Optional.empty();
        } catch (IOException | InvalidPathException | CommandException ignored) {
            return Optional.empty();
        }
    }

    private static boolean isRoots(Path path) throws IOException {
        return Files.getOwner(path).getName().equals("root")
                && !Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_WRITE);
    }

    /// Where a server of this machine serves clients: the plain port first.
    public static List<ServerAddress> clientAddresses(ServerConfig config) {
        List<ServerAddress> addresses = new ArrayList<>();
        ServerConfig.ClientTls tls = config.clientTls();
        if (config.clients().port() > 0) {
            addresses.add(address(config.clients().host(), config.clients().port()));
        }
        if (tls != null && tls.port() > 0) {
            addresses.add(address(tls.host(), tls.port()));
        }
        return addresses;
    }

    /// The one that fits a client with or without TLS.
    public static Optional<ServerAddress> clientAddress(ServerConfig config, boolean tls) {
        List<ServerAddress> addresses = clientAddresses(config);
        return (tls ? addresses.reversed() : addresses).stream().findFirst();
    }

    /// @param host on which a server of this machine listens; null for all addresses
    public static ServerAddress address(@Nullable String host, int port) {
        return new ServerAddress(host == null || Hosts.isWildcard(host) ? "localhost" : host, port);
    }
}
