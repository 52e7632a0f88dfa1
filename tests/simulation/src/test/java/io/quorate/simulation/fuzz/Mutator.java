package io.quorate.simulation.fuzz;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/// Derives slightly wrong inputs from valid ones. Deterministic for a given random stream.
final class Mutator {
    /// Boundary values for lengths, counts and zxids.
    private static final int[] BOUNDARIES = {
        0,
        1,
        -1,
        -2,
        2,
        3,
        0x7F,
        0xFF,
        0x100,
        0xFFFF,
        1 << 16,
        2_097_150,
        2_097_151,
        0x00FF_FFFF,
        0x1FFF_FFFF,
        0x2AAA_AAAB,
        Integer.MAX_VALUE - 1,
        Integer.MAX_VALUE,
        Integer.MIN_VALUE
    };

    private final RandomGenerator random;
    private final List<byte[]> corpus;

    Mutator(RandomGenerator random, List<byte[]> corpus) {
        this.random = random;
        this.corpus = corpus;
    }

    byte[] next() {
        byte[] bytes = any();
        for (int times = 1 + random.nextInt(4); times > 0; times--) {
            bytes = changed(bytes);
        }
        return bytes;
    }

    private byte[] any() {
        return corpus.get(random.nextInt(corpus.size())).clone();
    }

    private byte[] changed(byte[] bytes) {
        if (bytes.length == 0) {
            return any();
        }
        int at = random.nextInt(bytes.length);
        return switch (random.nextInt(10)) {
            case 0 -> with(bytes, at, (byte) random.nextInt());
            case 1 -> with(bytes, at, (byte) (bytes[at] ^ 1 << random.nextInt(Byte.SIZE)));
            case 2 -> with(bytes, at, (byte) (bytes[at] + random.nextInt(-2, 3)));
            case 3, 4 -> withInt(bytes, at, BOUNDARIES[random.nextInt(BOUNDARIES.length)]);
            // A length field close to the number of remaining bytes, so that it just fits or just does not.
            case 5 -> withInt(bytes, at, bytes.length - at - Integer.BYTES + random.nextInt(-3, 4));
            case 6 -> Arrays.copyOf(bytes, at);
            case 7 -> spliced(bytes, at, any());
            case 8 -> without(bytes, at, Math.min(bytes.length - at, 1 + random.nextInt(16)));
            default -> repeated(bytes, at, Math.min(bytes.length - at, 1 + random.nextInt(64)));
        };
    }

    private static byte[] with(byte[] bytes, int at, byte value) {
        bytes[at] = value;
        return bytes;
    }

    private static byte[] withInt(byte[] bytes, int at, int value) {
        int from = Math.min(at, bytes.length - Integer.BYTES);
        if (from >= 0) {
            ByteBuffer.wrap(bytes).putInt(from, value);
        }
        return bytes;
    }

    private byte[] spliced(byte[] bytes, int at, byte[] other) {
        int from = other.length == 0 ? 0 : random.nextInt(other.length);
        return ZooKeeperRecords.joined(Arrays.copyOf(bytes, at), Arrays.copyOfRange(other, from, other.length));
    }

    private static byte[] without(byte[] bytes, int at, int count) {
        return ZooKeeperRecords.joined(Arrays.copyOf(bytes, at), Arrays.copyOfRange(bytes, at + count, bytes.length));
    }

    private static byte[] repeated(byte[] bytes, int at, int count) {
        return ZooKeeperRecords.joined(Arrays.copyOf(bytes, at + count), Arrays.copyOfRange(bytes, at, bytes.length));
    }
}
