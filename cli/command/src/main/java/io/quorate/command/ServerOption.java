package io.quorate.command;

import io.quorate.client.ConnectString;
import io.quorate.client.ServerAddress;
import java.util.List;

/// The value of `--server`.

public final class ServerOption {
    public static final String VARIABLE = "QUORATE_SERVER";
    public static final String DEFAULT = "localhost:2181";

    private ServerOption() {}

    /// @throws CommandException if `text` is no connect string
    public static List<ServerAddress> parse(String text) {
        return connectString(text).servers();
    }

    /// With the chroot, if there is one.
    public static ConnectString connectString(String text) {
        try {
            return ConnectString.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException(
                    (text.equals(System.getenv(VARIABLE)) ? VARIABLE : "--server") + ": " + e.getMessage() + ".");
        }
    }
}
