package io.quorate.transport.clients;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/// Recognizes a four-letter word in the length field of the first frame. Read as a number, four letters exceed
/// any valid frame length, so there is no ambiguity.
final class FourLetters {
    private static final int TELNET_CLOSE = 0xfff4fffd;

    /// The letters `stmk`.
    private static final int SET_TRACE_MASK = 0x73746d6b;

    private FourLetters() {}

    /// Whether these bytes are four lower-case letters, or what telnet sends on Ctrl-C.
    static boolean isWord(int bytes) {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            int letter = (bytes >>> shift) & 0xff;
            if (letter < 'a' || letter > 'z') {
                return bytes == TELNET_CLOSE;
            }
        }
        return true;
    }

    /// How many bytes follow the word.
    static int argumentBytes(int bytes) {
        return bytes == SET_TRACE_MASK ? Long.BYTES : 0;
    }

    /// @param argument the bytes after the word
    static String word(int bytes, byte[] argument) {
        return word(bytes) + (argument.length == 0 ? "" : " " + new BigInteger(argument));
    }

    static String word(int bytes) {
        if (bytes == TELNET_CLOSE) {
            return FourLetterWords.TELNET_CLOSE;
        }
        byte[] letters = {(byte) (bytes >>> 24), (byte) (bytes >>> 16), (byte) (bytes >>> 8), (byte) bytes};
        return new String(letters, StandardCharsets.US_ASCII);
    }
}
