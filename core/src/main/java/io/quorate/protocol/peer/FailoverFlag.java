package io.quorate.protocol.peer;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;

/// A flag that is true if it is present after the other fields of a message:
///
/// ```
/// long MARKER
/// ```
///
/// ZooKeeper and earlier releases ignore these trailing bytes, and never send them.
final class FailoverFlag {
    private static final long MARKER = 0x51756f7261746533L;

    private FailoverFlag() {}

    static void write(boolean flag, JuteWriter out) {
        if (flag) {
            out.writeLong(MARKER);
        }
    }

    static boolean read(JuteReader in) {
        return in.skipMarker(MARKER);
    }
}
