package io.quorate.protocol.peer;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;

/// The size of the largest txn that a server can read, appended after the last field of a message:
///
/// ```
/// long MARKER, int bytes
/// ```
///
/// ZooKeeper ignores these trailing bytes, and never sends them.
final class TxnLimitField {
    private static final long MARKER = 0x51756f7261746532L;

    private TxnLimitField() {}

    static void write(int bytes, JuteWriter out) {
        if (bytes > 0) {
            out.writeLong(MARKER);
            out.writeInt(bytes);
        }
    }

    /// Returns 0 if the message has no limit.
    static int read(JuteReader in) {
        boolean present = in.remaining() >= Long.BYTES + Integer.BYTES && in.skipMarker(MARKER);
        return present ? Math.max(0, in.readInt()) : 0;
    }
}
