package io.quorate.storage.log;

/// Computes the Adler-32 of any range of an array in constant time.
///
/// Adler-32 consists of two sums over the bytes, one of them weighted by position. Both are stored as prefix
/// sums for every 64th byte, and the checksum of a range is derived from their differences.
final class RangeAdler32 {
    private static final int MODULUS = 65_521;
    private static final int STRIDE = 64;

    private final byte[] bytes;
    private final int[] plain;
    private final int[] weighted;

    /// Covers the first `length` bytes, which must not change afterwards.
    RangeAdler32(byte[] bytes, int length) {
        this.bytes = bytes;
        this.plain = new int[length / STRIDE + 1];
        this.weighted = new int[length / STRIDE + 1];
        for (int i = 1; i < plain.length; i++) {
            int begin = (i - 1) * STRIDE;
            plain[i] = (int) ((plain[i - 1] + plain(begin, i * STRIDE)) % MODULUS);
            weighted[i] = (int) ((weighted[i - 1] + weighted(begin, i * STRIDE)) % MODULUS);
        }
    }

    /// The checksum from `begin` (inclusive) to `end` (exclusive).
    long of(int begin, int end) {
        long sum = plainUpTo(end) - plainUpTo(begin);
        // The weight of each byte is its distance from the end.
        long weightedSum = end % MODULUS * sum - (weightedUpTo(end) - weightedUpTo(begin));
        long low = Math.floorMod(1 + sum, MODULUS);
        long high = Math.floorMod(end - begin + weightedSum, MODULUS);
        return high << 16 | low;
    }

    private long plainUpTo(int end) {
        int from = end / STRIDE;
        return plain[from] + plain(from * STRIDE, end);
    }

    private long weightedUpTo(int end) {
        int from = end / STRIDE;
        return weighted[from] + weighted(from * STRIDE, end);
    }

    /// The sum of a range of at most 64 bytes.
    private long plain(int begin, int end) {
        int sum = 0;
        for (int i = begin; i < end; i++) {
            sum += bytes[i] & 0xFF;
        }
        return sum;
    }

    /// The weighted sum of a range of at most 64 bytes.
    private long weighted(int begin, int end) {
        long sum = 0;
        for (int i = begin; i < end; i++) {
            sum += (long) i * (bytes[i] & 0xFF);
        }
        return sum % MODULUS;
    }
}
