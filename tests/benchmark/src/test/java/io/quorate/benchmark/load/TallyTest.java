package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TallyTest {
    private static Tally of(long... nanos) {
        var tally = new Tally();
        for (long each : nanos) {
            tally.answered(each);
        }
        return tally;
    }

    @Test
    void smallValuesAreExact() {
        Tally tally = of(1, 2, 3, 4, 127);
        assertThat(tally.percentileNanos(20)).isEqualTo(1);
        assertThat(tally.percentileNanos(50)).isEqualTo(3);
        assertThat(tally.percentileNanos(100)).isEqualTo(127);
    }

    @Test
    void percentilesOfRandomValuesAreAtMostOneSixtyFourthTooLarge() {
        var random = new Random(7);
        long[] values = random.longs(10_000, 0, 1L << 40).toArray();
        Tally tally = of(values);
        Arrays.sort(values);
        for (int percent = 1; percent <= 100; percent++) {
            long exact = values[values.length * percent / 100 - 1];
            assertThat(tally.percentileNanos(percent)).isBetween(exact, exact + exact / 64 + 1);
        }
    }

    @Test
    void noPercentileIsAboveTheLargestValue() {
        assertThat(of(1_000_001).percentileNanos(99)).isEqualTo(1_000_001);
    }

    @Test
    void theLargestDurationHasABucket() {
        assertThat(of(Long.MAX_VALUE).percentileNanos(50)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aNegativeDurationCountsAsZero() {
        Tally tally = of(-5);
        assertThat(tally.operations()).isEqualTo(1);
        assertThat(tally.percentileNanos(50)).isZero();
    }

    @Test
    void percentilesOfAnEmptyTallyAreZero() {
        assertThat(of().percentileNanos(99)).isZero();
    }
}
