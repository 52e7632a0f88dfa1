package io.quorate.top;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The paths of sessions in the replies to `dump` and `wchc`: a line for the session, and below it an indented line for
/// each path.
final class SessionPaths {
    private static final String EPHEMERALS = "Sessions with Ephemerals";

    private SessionPaths() {}

    /// The ephemeral znodes of each session.
    static Map<String, List<String>> inDump(String reply) {
        return in(reply.lines().dropWhile(line -> !line.startsWith(EPHEMERALS)).skip(1));
    }

    /// The watched paths of each session.
    static Map<String, List<String>> inWatches(String reply) {
        return in(reply.lines());
    }

    private static Map<String, List<String>> in(Stream<String> lines) {
        Map<String, List<String>> paths = new HashMap<>();
        List<String> current = new ArrayList<>();
        for (String line : lines.toList()) {
            if (line.startsWith("0x")) {
                current = paths.computeIfAbsent(
                        line.endsWith(":") ? line.substring(0, line.length() - 1) : line, ignored -> new ArrayList<>());
            } else if (line.startsWith("\t/")) {
                current.add(line.substring(1));
            } else {
                // Another part of the reply begins.
                current = new ArrayList<>();
            }
        }
        return paths;
    }
}
