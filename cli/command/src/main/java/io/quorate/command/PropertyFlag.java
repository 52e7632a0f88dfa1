package io.quorate.command;

import java.util.Locale;
import java.util.Properties;

/// Reads a switch of the client configuration. ZooKeeper reads `yes` or `"true"` as false, and then sends passwords
/// without TLS, or to a server whose name it has not checked.
final class PropertyFlag {
    private PropertyFlag() {}

    /// @throws CommandException if the value is neither true nor clearly false
    static boolean read(Properties properties, String key, boolean defaultValue) {
        String value = properties.getProperty(key, "").strip();
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "" -> defaultValue;
            case "true" -> true;
            case "false", "no", "off", "0" -> false;
            default ->
                throw new CommandException("Cannot use the client configuration: " + key + " is '" + value
                        + "'; expected true or false, without quotes or a comment");
        };
    }
}
