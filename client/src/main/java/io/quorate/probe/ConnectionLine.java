package io.quorate.probe;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A connection in the reply to `cons`, or to `stat`, which has fewer fields.
///
/// @param address of the client
/// @param fields such as `sid` and `avglat`, by ZooKeeper's names
public record ConnectionLine(String address, Map<String, String> fields) {
    private static final Pattern LINE = Pattern.compile("\\s*/?(\\S+)\\[\\d+]\\((.*)\\)\\s*");

    public static Stream<ConnectionLine> in(String reply) {
        return reply.lines().map(LINE::matcher).filter(Matcher::matches).map(ConnectionLine::of);
    }

    private static ConnectionLine of(Matcher line) {
        Map<String, String> fields = RunningServer.pairs(Stream.of(line.group(2).split(",", -1)), "=");
        return new ConnectionLine(line.group(1), Map.copyOf(fields));
    }
}
