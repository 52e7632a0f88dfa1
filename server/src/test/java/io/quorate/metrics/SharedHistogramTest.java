package io.quorate.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Values of any size are recorded with a precision of about 1 %.
final class SharedHistogramTest {
    private final SharedHistogram tally = new SharedHistogram();

    @Test
    void reportsStatisticsOfRecordedValues() {
        IntStream.rangeClosed(1, 1000).forEach(number -> tally.add(number * 1000L));
        Distribution now = tally.snapshot();
        assertThat(now.count()).isEqualTo(1000);
        assertThat(now.sum()).isEqualTo(500_500_000);
        assertThat(now.average()).isEqualTo(500_500);
        assertThat(now.min()).isCloseTo(1000, withinPercentage(1));
        assertThat(now.max()).isCloseTo(1_000_000, withinPercentage(1));
        assertThat(now.quantile(0.99)).isCloseTo(990_000, withinPercentage(1));
        assertThat(now.countUpTo(250_000)).isCloseTo(250, withinPercentage(2));
    }

    @Test
    void emptyHistogramReportsZeros() {
        for (Distribution nothing : List.of(tally.snapshot(), Distribution.of(List.of()))) {
            assertThat(nothing.count() + nothing.sum() + nothing.min() + nothing.max() + nothing.quantile(1))
                    .isZero();
            assertThat(nothing.average()).isZero();
        }
    }

    @Test
    void distributionsMerge() {
        SharedHistogram other = new SharedHistogram();
        tally.add(10);
        other.add(20);
        other.add(30);
        Distribution both = Distribution.of(List.of(tally.snapshot(), other.snapshot(), Distribution.EMPTY));
        assertThat(both.count()).isEqualTo(3);
        assertThat(both.sum()).isEqualTo(60);
        assertThat(both.min()).isEqualTo(10);
        assertThat(both.max()).isEqualTo(30);
    }

    @Test
    void outOfRangeValuesAreClamped() {
        tally.add(-5);
        tally.add(Long.MAX_VALUE);
        assertThat(tally.snapshot().min()).isZero();
        assertThat(tally.snapshot().max()).isCloseTo(3_600_000_000L, withinPercentage(1));
    }

    @Test
    void resetClearsValues() {
        tally.add(7);
        Distribution before = tally.snapshot();
        tally.reset();
        assertThat(tally.snapshot().count()).isZero();
        assertThat(before.count()).isEqualTo(1);
    }

    @Test
    void concurrentWritesAreNotLost() throws InterruptedException {
        List<Thread> threads = IntStream.range(0, 4)
                .mapToObj(_ -> Thread.ofPlatform().start(() -> {
                    for (int i = 0; i < 100_000; i++) {
                        tally.add(i);
                    }
                }))
                .toList();
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(tally.snapshot().count()).isEqualTo(400_000);
    }

    @Test
    void aCounterHasNoDistribution() {
        Measurements measurements = new Measurements();
        assertThatThrownBy(() -> measurements.distributionOf(Metric.DIFF_COUNT))
                .hasMessageContaining("diff_count is of another kind");
    }
}
