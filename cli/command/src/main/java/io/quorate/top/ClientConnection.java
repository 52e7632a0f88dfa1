package io.quorate.top;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A client's connection, from the reply to `cons`, or to `stat`, which tells less.
///
/// @param fields such as `sid` and `avglat`, by ZooKeeper's names
/// @param perSecond requests since the previous reply; empty in the first one
record ClientConnection(String address, Map<String, String> fields, OptionalDouble perSecond) {
    /// No terminal shows more.
    private static final int MOST = 10_000;

    private static final Pattern LINE = Pattern.compile("\\s*/?(\\S+)\\[\\d+]\\((.*)\\)\\s*");
    private static final String RECEIVED = "recved";

    /// @param before the connections in the previous reply
    /// @param nanos the time between the replies
    static List<ClientConnection> in(String reply, List<ClientConnection> before, long nanos) {
        Map<String, ClientConnection> known = new HashMap<>();
        before.forEach(connection -> known.put(connection.address, connection));
        return reply.lines()
                .flatMap(line -> parse(line).stream())
                .limit(MOST)
                .map(connection -> connection.since(known.get(connection.address), nanos))
                .toList();
    }

    private static List<ClientConnection> parse(String line) {
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            return List.of();
        }
        Map<String, String> fields = new HashMap<>();
        Stream.of(matcher.group(2).split(",", -1))
                .map(field -> field.split("=", 2))
                .filter(field -> field.length == 2)
                .forEach(field -> fields.put(field[0], field[1]));
        var connection = new ClientConnection(matcher.group(1), Map.copyOf(fields), OptionalDouble.empty());
        // The connection that has asked is in the reply too. It has no session and gets no other reply.
        boolean isOurs =
                connection.session().isEmpty() && connection.number("sent").orElse(0) == 0;
        return isOurs ? List.of() : List.of(connection);
    }

    private ClientConnection since(@Nullable ClientConnection before, long nanos) {
        double more = number(RECEIVED).orElse(0)
                - (before == null ? 0 : before.number(RECEIVED).orElse(0));
        return before == null || more < 0 || nanos <= 0
                ? this
                : new ClientConnection(address, fields, OptionalDouble.of(more * TimeUnit.SECONDS.toNanos(1) / nanos));
    }

    /// Such as `0x1000000a3f50000`; empty if the server does not tell.
    String session() {
        return fields.getOrDefault("sid", "");
    }

    OptionalDouble number(String field) {
        return Replies.number(fields.getOrDefault(field, ""));
    }
}
