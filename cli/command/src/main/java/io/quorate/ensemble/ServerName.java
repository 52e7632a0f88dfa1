package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.model.ServerId;

/// One server of an ensemble, as a person names it.
public sealed interface ServerName {
    record ById(ServerId id) implements ServerName {
        @Override
        public String toString() {
            return "server " + id;
        }
    }

    /// @param hasPort false if only a host was given; `address` then has the default port
    record ByAddress(ServerAddress address, boolean hasPort) implements ServerName {
        @Override
        public String toString() {
            return hasPort ? address.toString() : address.host();
        }
    }

    /// Reads `2`, `server.2`, `host` or `host:port`.
    static ServerName parse(String text) {
        String expected = "; expected the id of one server, or the host:port of its client port.";
        if (text.matches("(server\\.)?\\d{1,18}")) {
            return new ById(new ServerId(Long.parseLong(text.substring(text.indexOf('.') + 1))));
        }
        if (!text.matches("[^,/\\s]+") || text.matches("-?\\d+")) {
            throw new CommandException("SERVER is '" + text + "'" + expected);
        }
        try {
            ServerAddress address = ServerAddress.parse(text);
            return new ByAddress(address, text.matches("(\\[.*]|[^:]*):\\d+"));
        } catch (IllegalArgumentException e) {
            throw new CommandException("SERVER: " + e.getMessage() + ".");
        }
    }
}
