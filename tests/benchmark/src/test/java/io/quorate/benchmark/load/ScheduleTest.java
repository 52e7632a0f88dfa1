package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ScheduleTest {
    @Test
    void requestsAreDueAtAFixedRateWheneverTheyLeave() {
        Schedule schedule = new Schedule.Rate(1_000, 3_000, 2e6).of(1, 2);
        assertThat(schedule.isDue(1_499, false)).isFalse();
        assertThat(schedule.isDue(1_500, false)).isTrue();
        // After a stall past the end, three requests are sent at once. Each keeps its own due time.
        assertThat(schedule.take(4_000)).isEqualTo(1_500);
        assertThat(schedule.take(4_000)).isEqualTo(2_500);
        assertThat(schedule.take(4_000)).isEqualTo(3_500);
        assertThat(schedule.isDue(9_000, true)).isFalse();
    }

    @Test
    void withoutARateARequestIsDueWhenItLeaves() {
        assertThat(Schedule.AT_ONCE.isDue(7, false)).isTrue();
        assertThat(Schedule.AT_ONCE.take(7)).isEqualTo(7);
    }
}
