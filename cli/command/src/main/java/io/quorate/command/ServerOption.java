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
        return ServerList.parse(servers);
    }

    /// With the chroot, if there is one.
    public ConnectString connectString() {
        return ServerList.connectString(servers);
    }
}
