package io.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.Fields;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LastHourTest {
    private final LastHour samples = new LastHour();

    @Test
    void holdsAWholeHourAtThePaceOfTheSampler() {
        long uptime = 0;
        while (uptime < 3 * LastHour.SPAN_MILLIS) {
            uptime += Sampler.intervalMillis(uptime);
            add(uptime);
            long oldest = uptimesAfter(-1).getFirst();
            long hourAgo = Math.max(0, uptime - LastHour.SPAN_MILLIS);
            assertThat(oldest).isBetween(hourAgo, hourAgo + Sampler.intervalMillis(hourAgo));
        }
    }

    @Test
    void holdsALimitedNumberOfSamples() {
        for (int uptime = 1; uptime <= LastHour.MAX_SAMPLES + 5; uptime++) {
            add(uptime);
        }
        assertThat(uptimesAfter(-1)).hasSize(LastHour.MAX_SAMPLES).startsWith(6L);
    }

    @Test
    void returnsOnlyTheSamplesThatAPageLacks() {
        List.of(2_000L, 4_000L, 6_000L).forEach(this::add);
        assertThat(uptimesAfter(4_000)).containsExactly(6_000L);
        assertThat(uptimesAfter(6_000)).isEmpty();
    }

    @Test
    void keepsTheOrderOfFieldsAndNullValues() {
        Fields sample = new Fields().with("z", 1).with("unknown", null).with("a", true);
        samples.add(1, sample);
        assertThat(samples.after(0).getFirst().values()).containsExactlyEntriesOf(sample.values());
    }

    private void add(long uptimeMillis) {
        samples.add(uptimeMillis, new Fields().with("uptime", uptimeMillis));
    }

    private List<Long> uptimesAfter(long uptimeMillis) {
        return samples.after(uptimeMillis).stream()
                .map(sample -> (Long) sample.values().get("uptime"))
                .toList();
    }
}
