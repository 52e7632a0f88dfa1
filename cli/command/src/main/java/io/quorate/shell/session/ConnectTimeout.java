package io.quorate.shell.session;

import io.quorate.client.Client;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// How long a command of `quorate shell` waits for a server.
///
/// @param millis the limit
/// @param persistent whether to keep trying when all servers refuse a session its first connection. Someone who has
///     mistyped a port should not have to wait.
public record ConnectTimeout(int millis, boolean persistent) {
    public static final ConnectTimeout DEFAULT = new ConnectTimeout(5000, false);

    private static final int GLANCE_MILLIS = 20;

    /// @throws CommandException with the reason for each server, if none accepts the session
    void await(Client client, ConnectString target) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            ConnectionState state = client.awaitConnected(Math.clamp(leftMillis, 1, GLANCE_MILLIS));
            if (state.isConnected()) {
                return;
            }
            if (state == ConnectionState.AUTH_FAILED) {
                throw new CommandException("The server rejected the credentials.");
            }
            boolean impatient = !persistent && client.server() == null;
            if (state.isFinal() || leftMillis <= 0 || (impatient && client.allServersDown())) {
                throw new CommandException(explain(client, target.servers()));
            }
        }
    }

    private String explain(Client client, List<ServerAddress> servers) {
        String reasons = client.unanswered();
        if (reasons.isEmpty()) {
            List<String> names = servers.stream().map(ServerAddress::toString).toList();
            return "Cannot connect to " + String.join(",", names) + ": no reply within " + millis + " ms";
        }
        return "Cannot connect to " + (servers.size() > 1 ? "any server: " : "") + reasons;
    }
}
