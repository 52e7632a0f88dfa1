package io.quorate.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SingleWriterHistogramTest {
    private final SingleWriterHistogram tally = new SingleWriterHistogram(1000);

    @Test
    void largeValuesAreClamped() {
        List.of(7L, 10L, 5000L).forEach(tally::add);

        Distribution now = tally.snapshot();
        assertThat(List.of(now.count(), now.sum(), now.min())).containsExactly(3L, 1017L, 7L);
        assertThat(now.quantile(1)).isBetween(1000L, 1010L);
    }

    @Test
    void resetClearsValues() {
        tally.add(7);
        tally.reset();
        assertThat(tally.snapshot().count()).isZero();

        tally.add(3);
        assertThat(List.of(tally.snapshot().count(), tally.snapshot().sum())).containsExactly(1L, 3L);
    }
}
