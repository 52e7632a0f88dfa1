package io.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LastHourTest {
    private final LastHour samples = new LastHour();

    @Test
    void holdsAWholeHourAtThePaceOfTheSampler() {
        long uptime = 0;
        while (uptime < 3 * LastHour.SPAN_MILLIS) {
            uptime += Sampler.intervalMillis(uptime);
            samples.add(at(uptime));
            long oldest = samples.after(-1).getFirst().uptimeMillis();
            long hourAgo = Math.max(0, uptime - LastHour.SPAN_MILLIS);
            assertThat(oldest).isBetween(hourAgo, hourAgo + Sampler.intervalMillis(hourAgo));
        }
    }

    @Test
    void holdsALimitedNumberOfSamples() {
        for (int uptime = 1; uptime <= LastHour.MAX_SAMPLES + 5; uptime++) {
            samples.add(at(uptime));
        }
        assertThat(samples.after(-1)).hasSize(LastHour.MAX_SAMPLES).startsWith(at(6));
    }

    @Test
    void returnsOnlyTheSamplesThatAPageLacks() {
        List.of(at(2_000), at(4_000), at(6_000)).forEach(samples::add);
        assertThat(samples.after(4_000)).containsExactly(at(6_000));
        assertThat(samples.after(6_000)).isEmpty();
    }

    private static Sample at(long uptimeMillis) {
        Sample.Traffic none = new Sample.Traffic(0, null);
        return new Sample(
                uptimeMillis,
                true,
                1,
                none,
                none,
                null,
                5,
                0,
                0,
                0,
                new Sample.Memory(0, 0, null),
                Sample.Disk.UNKNOWN);
    }
}
