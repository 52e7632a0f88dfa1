package io.quorate.command;

import io.quorate.client.ConnectString;
import io.quorate.client.ServerAddress;
import java.util.List;
import picocli.CommandLine.Option;

/// `--server`: running servers, by default those in `QUORATE_SERVER`, as for the shell, or the one on this machine.
public final class ServerOption {
    @Option(
            names = {"--server", "-s"},
            paramLabel = "HOST:PORT[,...]",
            defaultValue = "${env:QUORATE_SERVER:-localhost:2181}",
            description = "The ensemble, as a connect string (default: QUORATE_SERVER, or localhost:2181).")
    private String servers = "";

    public List<ServerAddress> addresses() {
        return parse(servers);
    }

    /// With the chroot, if there is one.
    public ConnectString connectString() {
        return connectString(servers);
    }

    /// For a command that declares its own `--server`.
    ///
    /// @throws CommandException if `text` is no connect string
    public static List<ServerAddress> parse(String text) {
        return connectString(text).servers();
    }

    private static ConnectString connectString(String text) {
        try {
            return ConnectString.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--server: " + e.getMessage() + ".");
        }
    }
}
