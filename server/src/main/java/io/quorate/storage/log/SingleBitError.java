package io.quorate.storage.log;

import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/// Detects whether an unreadable log record is a complete record with one flipped bit. Faulty disks and memory
/// cause such records. A torn write looks like one only by chance, once in many thousands of long records.
final class SingleBitError {
    /// The modulus of both sums of Adler-32 (RFC 1950).
    private static final int MODULUS = 65_521;

    private SingleBitError() {}

    /// @param tail starts with the record's checksum and length, and extends beyond the record's end
    /// @param length the record's length field; a flipped bit in this field is not detected
    static boolean explains(byte[] tail, int length) {
        if (length == 0) {
            return false;
        }
        long expected = ByteBuffer.wrap(tail).getLong();
        Adler32 adler = new Adler32();
        adler.update(tail, LogFile.RECORD_HEADER_BYTES, length);
        long found = adler.getValue();
        int wrongInEndMarker = (tail[LogFile.RECORD_HEADER_BYTES + length] ^ LogFile.END_OF_RECORD) & 0xFF;
        if (wrongInEndMarker != 0) {
            return found == expected && Integer.bitCount(wrongInEndMarker) == 1;
        }
        return Long.bitCount(expected ^ found) == 1 || inEntry(tail, length, found, expected);
    }

    /// Adler-32 adds each byte once to its first sum, and weighted by its distance from the end to its second.
    private static boolean inEntry(byte[] tail, int length, long found, long expected) {
        long firstSumDelta = Math.floorMod((expected & 0xFFFF) - (found & 0xFFFF), (long) MODULUS);
        long secondSumDelta = Math.floorMod((expected >>> 16) - (found >>> 16), (long) MODULUS);
        for (int i = 0; i < length; i++) {
            int value = tail[LogFile.RECORD_HEADER_BYTES + i];
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                long change = (value >>> bit & 1) == 0 ? 1L << bit : -(1L << bit);
                if (Math.floorMod(change, (long) MODULUS) == firstSumDelta
                        && Math.floorMod(change * (length - i), (long) MODULUS) == secondSumDelta) {
                    return true;
                }
            }
        }
        return false;
    }
}
