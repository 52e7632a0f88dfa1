package io.quorate.protocol.client;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/// Recognizes a four-letter word in the length field of the first frame. Read as a number, four letters exceed
/// any valid frame length, so there is no ambiguity.
public final class FourLetters {
    /// The name for the four bytes that telnet sends on Ctrl-C.
    public static final String TELNET_CLOSE = "telnet close";

    /// The word of `quorate rejoin`. Its argument is ASCII text, padded with spaces to {@link #TEXT_BYTES}.
    public static final String REJOIN = "rejn";

    public static final int TEXT_BYTES = 1024;

    private static final int TELNET_CLOSE_BYTES = 0xfff4fffd;

    /// The letters `stmk`.
    private static final int SET_TRACE_MASK = 0x73746d6b;

    /// The letters `sess`.
    private static final int SESSION = 0x73657373;

    /// The letters `hour`.
    private static final int LAST_HOUR = 0x686f7572;

    private FourLetters() {}

    /// Whether these bytes are four lower-case letters, or what telnet sends on Ctrl-C.
    public static boolean isWord(int bytes) {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            int letter = (bytes >>> shift) & 0xff;
            if (letter < 'a' || letter > 'z') {
                return bytes == TELNET_CLOSE_BYTES;
            }
        }
        return true;
    }

    /// How many bytes follow the word.
    public static int argumentBytes(int bytes) {
        if (word(bytes).equals(REJOIN)) {
            return TEXT_BYTES;
        }
        return bytes == SET_TRACE_MASK || bytes == SESSION || bytes == LAST_HOUR ? Long.BYTES : 0;
    }

    /// @param argument the bytes after the word
    public static String word(int bytes, byte[] argument) {
        if (argument.length == TEXT_BYTES) {
            return word(bytes) + " " + new String(argument, StandardCharsets.US_ASCII);
        }
        return word(bytes) + (argument.length == 0 ? "" : " " + new BigInteger(argument));
    }

    public static String word(int bytes) {
        if (bytes == TELNET_CLOSE_BYTES) {
            return TELNET_CLOSE;
        }
        byte[] letters = {(byte) (bytes >>> 24), (byte) (bytes >>> 16), (byte) (bytes >>> 8), (byte) bytes};
        return new String(letters, StandardCharsets.US_ASCII);
    }
}
