package io.quorate.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.monitoring.TrimSchedule.Step;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TrimScheduleTest {
    private static final long MEGABYTE = 1 << 20;

    private final TrimSchedule schedule = new TrimSchedule();

    private Step next(long youngCollections, long oldMegabytes) {
        return schedule.next(youngCollections, oldMegabytes * MEGABYTE);
    }

    @Test
    void aBusyServerIsTrimmedOnceWhenItHasBecomeQuiet() {
        assertThat(next(100, 50)).isEqualTo(Step.NOTHING);
        assertThat(Stream.generate(() -> next(100, 50)).limit(3))
                .containsExactly(Step.NOTHING, Step.NOTHING, Step.TRIM);
        // Trimming takes two collections.
        assertThat(Stream.generate(() -> next(102, 20)).limit(100)).containsOnly(Step.NOTHING);
        assertThat(next(120, 50)).isEqualTo(Step.NOTHING);
        assertThat(Stream.generate(() -> next(120, 50)).limit(3)).contains(Step.TRIM);
    }

    @Test
    void aServerThatHasHardlyWorkedIsLeftAlone() {
        assertThat(Stream.generate(() -> next(2, 10)).limit(100)).containsOnly(Step.NOTHING);
    }

    @Test
    void collectsWhenTheOldGenerationHasDoubled() {
        assertThat(next(1, 200)).isEqualTo(Step.NOTHING);
        assertThat(next(2, 400)).isEqualTo(Step.NOTHING);
        assertThat(next(3, 401)).isEqualTo(Step.COLLECT);
        // The garbage is collected gradually.
        assertThat(next(4, 390)).isEqualTo(Step.NOTHING);
        assertThat(next(5, 210)).isEqualTo(Step.NOTHING);
        assertThat(next(6, 420)).isEqualTo(Step.NOTHING);
        assertThat(next(7, 421)).isEqualTo(Step.COLLECT);
    }

    @Test
    void smallGrowthCausesNoCollection() {
        assertThat(next(1, 10)).isEqualTo(Step.NOTHING);
        assertThat(next(2, 74)).isEqualTo(Step.NOTHING);
        assertThat(next(3, 75)).isEqualTo(Step.COLLECT);
    }
}
