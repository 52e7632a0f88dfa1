package io.quorate.model;

/// A session id: the low byte of the creating server's id, then 40 bits of time, then a 16-bit counter.
public record SessionId(long value) implements Comparable<SessionId> {
    /// In a handshake, requests a new session. In a txn, stands for the server itself.
    public static final SessionId NONE = new SessionId(0);

    private static final long PASSWORD_SALT = 0xB3415C00L;
    private static final int PASSWORD_BYTES = 16;
    private static final int SERVER_SHIFT = 56;

    /// Returns the 16-byte password of this session. All servers must compute the same one, since a client may
    /// resume on any of them. As in ZooKeeper, it is the output of the 48-bit linear congruential generator of
    /// `java.util.Random`, seeded with the id.
    public byte[] password() {
        byte[] password = new byte[PASSWORD_BYTES];
        long state = (value ^ PASSWORD_SALT ^ 0x5DEECE66DL) & ((1L << 48) - 1);
        for (int i = 0; i < PASSWORD_BYTES; i += 4) {
            state = (state * 0x5DEECE66DL + 0xBL) & ((1L << 48) - 1);
            int bits = (int) (state >>> 16);
            for (int b = 0; b < 4; b++) {
                password[i + b] = (byte) (bits >> (8 * b));
            }
        }
        return password;
    }

    /// Whether the top byte of this id matches `server`.
    public boolean isMadeBy(ServerId server) {
        return value >>> SERVER_SHIFT == (server.value() & 0xFF);
    }

    @Override
    public int compareTo(SessionId other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return "0x" + Long.toHexString(value);
    }
}
