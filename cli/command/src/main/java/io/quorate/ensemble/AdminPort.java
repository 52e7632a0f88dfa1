package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.installation.LocalConfigs;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.http.AdminToken;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Where a server accepts HTTP commands.
///
/// @param commandsPath without a slash at the end
/// @param token the file with its token; null if it is unknown
public record AdminPort(
        boolean https,
        ServerAddress address,
        String commandsPath,
        @Nullable Path token) {
    static final int DEFAULT_PORT = 8080;
    static final String DEFAULT_PATH = "/commands";

    /// The admin port of a server on this machine.
    ///
    /// @throws CommandException if it has none, or chooses it at each start
    public static AdminPort of(ServerConfig config) {
        ServerConfig.Admin admin = config.admin();
        if (!admin.enabled()) {
            throw new CommandException("The admin port is off in " + config.file() + ". Remove admin.enableServer=false"
                    + " and restart that server, or name the admin port of another server with --admin HOST:PORT."
                    + " Stopping the leader also makes it hand over, to a follower of its choice.");
        }
        if (admin.port() == 0) {
            throw new CommandException(config.file() + " has admin.serverPort=0, so only the server's log shows its"
                    + " admin port. Name it with --admin HOST:PORT.");
        }
        ServerConfig.AdminTls tls = admin.tls();
        return new AdminPort(
                tls != null && !tls.alsoPlain(),
                LocalConfigs.address(admin.host(), admin.port()),
                admin.commandsPath(),
                tokenOf(config));
    }

    static Path tokenOf(ServerConfig config) {
        return LocalConfigs.resolve(config, AdminToken.fileOf(config));
    }

    /// Reads `host`, `host:port` or a URL. Its path, if any, is that of the commands.
    static AdminPort parse(String text) {
        try {
            URI url = new URI(text.contains("://") ? text : "http://" + text);
            boolean https = "https".equals(url.getScheme());
            if ((https || "http".equals(url.getScheme())) && url.getRawAuthority() != null) {
                // `URI` finds no host in names with an underscore, which containers often have.
                String authority = url.getRawAuthority();
                ServerAddress address =
                        ServerAddress.parse(authority.matches(".*:\\d+") ? authority : authority + ":" + DEFAULT_PORT);
                String path = url.getRawPath().replaceFirst("/+$", "");
                return new AdminPort(https, address, path.isEmpty() ? DEFAULT_PATH : path, null);
            }
        } catch (URISyntaxException | IllegalArgumentException ignored) {
            // Reported below.
        }
        throw new CommandException(
                "--admin is '" + text + "'; expected HOST:PORT, or a URL such as https://zk1:8080/commands.");
    }

    AdminPort withToken(Path file) {
        return new AdminPort(https, address, commandsPath, file);
    }

    String url(String command) {
        return this + commandsPath + "/" + command;
    }

    @Override
    public String toString() {
        return (https ? "https://" : "http://") + address;
    }
}
