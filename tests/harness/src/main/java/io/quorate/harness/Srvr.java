package io.quorate.harness;

import java.io.IOException;
import java.util.Optional;

/// The mode and the version in a reply to `srvr`.
public record Srvr(Mode mode, String version) {
    /// Empty if the server is down, not serving, or read-only.
    public static Optional<Srvr> ask(int port) {
        try {
            return parse(FourLetterWord.ask(port, "srvr"));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static Optional<Srvr> parse(String reply) {
        String version = FourLetterWord.field(reply, "Zookeeper version").orElse("unknown");
        return Mode.in(reply).map(mode -> new Srvr(mode, version));
    }
}
