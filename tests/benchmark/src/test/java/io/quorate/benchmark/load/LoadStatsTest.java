package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LoadStatsTest {
    private static LoadStats of(long... nanos) {
        var stats = new LoadStats();
        for (long each : nanos) {
            stats.recordSuccess(each);
        }
        return stats;
    }

    @Test
    void smallValuesAreExact() {
        LoadStats stats = of(1, 2, 3, 4, 127);
        assertThat(stats.percentileNanos(20)).isEqualTo(1);
        assertThat(stats.percentileNanos(50)).isEqualTo(3);
        assertThat(stats.percentileNanos(100)).isEqualTo(127);
    }

    @Test
    void percentilesOfRandomValuesAreAtMostOneSixtyFourthTooLarge() {
        var random = new Random(7);
        long[] values = random.longs(10_000, 0, 1L << 40).toArray();
        LoadStats stats = of(values);
        Arrays.sort(values);
        for (int percent = 1; percent <= 100; percent++) {
            long exact = values[values.length * percent / 100 - 1];
            assertThat(stats.percentileNanos(percent)).isBetween(exact, exact + exact / 64 + 1);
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
        LoadStats stats = of(-5);
        assertThat(stats.operations()).isEqualTo(1);
        assertThat(stats.percentileNanos(50)).isZero();
    }

    @Test
    void percentilesOfAnEmptyTallyAreZero() {
        assertThat(of().percentileNanos(99)).isZero();
    }
}
