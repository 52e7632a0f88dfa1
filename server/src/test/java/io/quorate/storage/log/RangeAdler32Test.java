package io.quorate.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.zip.Adler32;
import org.junit.jupiter.api.Test;

class RangeAdler32Test {
    @Test
    void everyRangeMatchesTheJdksChecksum() {
        RandomGenerator random = new SplittableRandom(1);
        byte[] bytes = new byte[500];
        random.nextBytes(bytes);
        RangeAdler32 checksums = new RangeAdler32(bytes, bytes.length);
        for (int begin = 0; begin < bytes.length; begin++) {
            for (int end = begin; end <= bytes.length; end++) {
                assertThat(checksums.of(begin, end)).isEqualTo(adler(bytes, begin, end));
            }
        }
    }

    @Test
    void longRangesOfHighBytesDoNotOverflow() {
        RandomGenerator random = new SplittableRandom(2);
        byte[] bytes = new byte[3_000_001];
        Arrays.fill(bytes, (byte) -1);
        RangeAdler32 checksums = new RangeAdler32(bytes, bytes.length);
        for (int i = 0; i < 200; i++) {
            int begin = random.nextInt(bytes.length);
            int end = random.nextInt(begin, bytes.length + 1);
            assertThat(checksums.of(begin, end)).isEqualTo(adler(bytes, begin, end));
        }
        assertThat(checksums.of(0, bytes.length)).isEqualTo(adler(bytes, 0, bytes.length));
    }

    private static long adler(byte[] bytes, int begin, int end) {
        Adler32 adler = new Adler32();
        adler.update(bytes, begin, end - begin);
        return adler.getValue();
    }
}
