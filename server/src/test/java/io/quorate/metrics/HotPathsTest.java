package io.quorate.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Uses a manual clock.
final class HotPathsTest {
    private long nanos = 1;
    private final HotPaths paths = new HotPaths(() -> nanos);

    private void pass(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void allAccessesAreSampledUnderLowLoad() {
        paths.add("/a");
        paths.add("/b");
        paths.add("/a");
        pass(10);

        assertThat(paths.perSecond()).containsOnly(entry("/a", 0.2), entry("/b", 0.1));
    }

    @Test
    void findsHotPathsAmongAMillionInBoundedMemory() {
        int uses = 1_000_000;
        for (int i = 0; i < uses; i++) {
            paths.add(i % 10 < 3 ? "/hot" : i % 10 == 3 ? "/warm" : "/cold/" + i);
        }
        pass(10);

        Map<String, Double> rates = paths.perSecond();
        assertThat(rates.get("/hot")).isCloseTo(0.3 * uses / 10, withinPercentage(20));
        assertThat(rates.get("/warm")).isCloseTo(0.1 * uses / 10, withinPercentage(20));
        assertThat(rates.remove("/cold"))
                .as("the parent of many paths")
                .isCloseTo(0.6 * uses / 10, withinPercentage(60));
        assertThat(rates).hasSizeLessThanOrEqualTo(HeavyHitters.CAPACITY);
        rates.keySet().removeAll(List.of("/hot", "/warm"));
        assertThat(rates.values()).allMatch(rate -> rate < 0.02 * uses / 10);
    }

    @Test
    void pathsExpireAfterTwoMinutes() {
        paths.add("/old");
        pass(70);
        paths.add("/new");
        assertThat(paths.perSecond()).containsOnlyKeys("/old", "/new");
        pass(70);
        assertThat(paths.perSecond()).containsOnlyKeys("/new");
        pass(120);
        assertThat(paths.perSecond()).isEmpty();
    }
}
