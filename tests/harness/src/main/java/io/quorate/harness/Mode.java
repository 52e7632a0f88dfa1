package io.quorate.harness;

import java.util.Locale;
import java.util.Optional;

/// The `Mode` in a reply to `srvr`.
public enum Mode {
    LEADER,
    FOLLOWER,
    OBSERVER,
    STANDALONE;

    /// Empty if the server is not serving, or read-only.
    public static Optional<Mode> in(String srvr) {
        return FourLetterWord.field(srvr, "Mode")
                .filter(mode -> !mode.equals("read-only"))
                .map(mode -> valueOf(mode.toUpperCase(Locale.ROOT)));
    }

    public boolean leads() {
        return this == LEADER || this == STANDALONE;
    }
}
