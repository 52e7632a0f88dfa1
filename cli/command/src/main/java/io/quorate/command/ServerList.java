package io.quorate.command;

import io.quorate.client.ConnectString;
import io.quorate.client.ServerAddress;
import java.util.List;

/// The value of `--server`: a connect string, with or without a chroot.
public final class ServerList {
    private ServerList() {}

    /// @throws CommandException if `text` is no connect string
    public static List<ServerAddress> parse(String text) {
        return connectString(text).servers();
    }

    static ConnectString connectString(String text) {
        try {
            return ConnectString.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("--server: " + e.getMessage() + ".");
        }
    }
}
