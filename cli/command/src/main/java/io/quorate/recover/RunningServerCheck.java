package io.quorate.recover;

import io.quorate.command.CommandException;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/// Finds a server that runs on the files without locking them, as ZooKeeper does.
final class RunningServerCheck {
    private RunningServerCheck() {}

    /// @throws CommandException if the client port of this configuration is open on this machine
    static void check(ServerConfig config) throws CommandException {
        ServerConfig.ClientTls tls = config.clientTls();
        int timeoutMillis = config.membership().connectTimeoutMillis();
        check(config.clients().host(), config.clients().port(), timeoutMillis);
        if (tls != null) {
            check(tls.host(), tls.port(), timeoutMillis);
        }
    }

    private static void check(@Nullable String host, int port, int timeoutMillis) throws CommandException {
        if (port <= 0) {
            return;
        }
        try (Socket socket = new Socket()) {
            InetAddress address = InetAddress.getByName(host);
            socket.connect(
                    new InetSocketAddress(
                            address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address, port),
                    timeoutMillis);
        } catch (IOException ignored) {
            return;
        }
        throw new CommandException("A server listens on the client port " + port + ". Stop this server first.");
    }
}
