package io.quorate.protocol.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One step of a rebalance: a server closes some client connections, and counts its clients.
///
/// The super user sends it as a `getData` of {@link #path}, because admin ports are usually closed to
/// other machines. The data of the reply is a JSON object. For other users, and for servers without
/// this feature, that znode does not exist.
///
/// @param run steps with the same number close each session's connection at most once per server
/// @param count the maximum number of connections to close
/// @param all whether to include sessions that own ephemeral znodes
public record ShedStep(long run, int count, boolean all) {
    public static final int MAX_COUNT = 1_000;

    private static final String PREFIX = "/zookeeper/quorate-shed/";
    private static final Pattern PATH = Pattern.compile(PREFIX + "(\\d{1,18})-(\\d{1,4})(-all)?");

    public String path() {
        return PREFIX + run + "-" + count + (all ? "-all" : "");
    }

    /// Null for any other path.
    public static @Nullable ShedStep parse(@Nullable String path) {
        if (path == null || !path.startsWith(PREFIX)) {
            return null;
        }
        Matcher parts = PATH.matcher(path);
        return parts.matches() && Integer.parseInt(parts.group(2)) <= MAX_COUNT
                ? new ShedStep(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)), parts.group(3) != null)
                : null;
    }
}
