package io.quorate.top;

import io.quorate.probe.RunningServer;
import java.util.OptionalDouble;

/// Numbers in replies, also in those of servers that do not allow `mntr`.
final class Replies {
    private Replies() {}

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
        return value.isPresent() ? value : number(server.line("srvr", beginning).orElse(""));
    }
}
