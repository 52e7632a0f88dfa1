package io.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.console.TrafficMeter.Traffic;
import io.quorate.metrics.Distribution;
import io.quorate.metrics.SharedHistogram;
import io.quorate.model.OpCode;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TrafficMeterTest {
    private final Map<OpCode, SharedHistogram> histograms = new EnumMap<>(OpCode.class);
    private final TrafficMeter reads = TrafficMeter.ofReads();

    @Test
    void aSampleHasOnlyTheRequestsSinceThePreviousOne() {
        reply(OpCode.GET_DATA, 10, 200);
        assertThat(reads.next(latencies(), 2_000)).isEqualTo(new Traffic(5, 200L));
        reply(OpCode.EXISTS, 1, 30);
        assertThat(reads.next(latencies(), 5_000)).isEqualTo(new Traffic(0.2, 30L));
        assertThat(reads.next(latencies(), 5_000)).isEqualTo(new Traffic(0, null));
    }

    @Test
    void pingsAreNeitherReadsNorWrites() {
        reply(OpCode.PING, 100, 10);
        reply(OpCode.GET_CHILDREN, 1, 20);
        reply(OpCode.SET_DATA, 1, 100);
        reply(OpCode.SYNC, 1, 100);
        reply(OpCode.CREATE_SESSION, 1, 100);
        assertThat(reads.next(latencies(), 1_000)).isEqualTo(new Traffic(1, 20L));
        assertThat(TrafficMeter.ofWrites().next(latencies(), 1_000)).isEqualTo(new Traffic(3, 100L));
    }

    @Test
    void aResetOfTheStatisticsGivesNoNegativeRate() {
        reply(OpCode.GET_DATA, 10, 200);
        assertThat(reads.next(latencies(), 1_000).perSecond()).isEqualTo(10);
        histograms.clear();
        reply(OpCode.GET_DATA, 3, 200);
        assertThat(reads.next(latencies(), 1_000)).isEqualTo(new Traffic(3, 200L));
    }

    private void reply(OpCode op, int count, long micros) {
        for (int i = 0; i < count; i++) {
            histograms.computeIfAbsent(op, ignored -> new SharedHistogram()).add(micros);
        }
    }

    private Map<OpCode, Distribution> latencies() {
        Map<OpCode, Distribution> all = new EnumMap<>(OpCode.class);
        histograms.forEach((op, histogram) -> all.put(op, histogram.snapshot()));
        return all;
    }
}
