package io.quorate.protocol.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTTP command that the super user sends to the client port, because admin ports are usually closed to other
/// machines.
///
/// The first `getData` of {@link #path} starts the command. The data is empty while it runs, and then its reply as a
/// JSON object. For other users, and for servers without this feature, that znode does not exist.
///
/// @param number chosen at random, so that a repeated request does not repeat the command
/// @param query the parameters, encoded as in a URL
public record AdminCall(long number, String command, String query) {
    private static final String PREFIX = "/zookeeper/quorate-admin/";
    private static final Pattern PATH = Pattern.compile(PREFIX + "([0-9a-f]{1,16})/(\\w{1,40})\\?([^/]{0,2000})");

    public String path() {
        return PREFIX + Long.toHexString(number) + "/" + command + "?" + query;
    }

    /// Null for any other path.
    public static @Nullable AdminCall parse(@Nullable String path) {
        if (path == null || !path.startsWith(PREFIX)) {
            return null;
        }
        Matcher parts = PATH.matcher(path);
        return parts.matches()
                ? new AdminCall(Long.parseUnsignedLong(parts.group(1), 16), parts.group(2), parts.group(3))
                : null;
    }
}
