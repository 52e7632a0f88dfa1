package io.quorate.top;

import io.quorate.probe.RunningServer;
import java.util.OptionalDouble;

/// Numbers in replies, also in those of servers that do not allow `mntr`.
final class Replies {
    private Replies() {}

    /// The number after `beginning` at the start of a line.
    static OptionalDouble number(RunningServer server, String word, String beginning) {
        return server.answers()
                .getOrDefault(word, "")
                .lines()
                .filter(line -> line.startsWith(beginning))
                .map(line -> number(line.substring(beginning.length())))
                .findFirst()
                .orElse(OptionalDouble.empty());
    }

    static OptionalDouble number(String text) {
        try {
            return OptionalDouble.of(Double.parseDouble(text.strip()));
        } catch (NumberFormatException ignored) {
            return OptionalDouble.empty();
        }
    }

    /// The metric, or else the number in `srvr`.
    static OptionalDouble either(RunningServer server, String metric, String beginning) {
        OptionalDouble value = server.metric(metric);
        return value.isPresent() ? value : number(server, "srvr", beginning);
    }
}
