package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ScheduleTest {
    @Test
    void requestsAreDueAtAFixedRateWheneverTheyLeave() {
        var schedule = new Schedule(1_000, 3_000, 2e6, 2);
        assertThat(schedule.isDue(1, 1_499, false)).isFalse();
        assertThat(schedule.isDue(1, 1_500, false)).isTrue();
        // After a stall past the end, an overdue request is still sent, and keeps its due time.
        assertThat(schedule.isDue(5, 9_000, true)).isTrue();
        assertThat(schedule.dueAt(5, 9_000)).isEqualTo(3_500);
        assertThat(schedule.isDue(7, 9_000, true)).isFalse();
    }

    @Test
    void withoutARateARequestIsDueWhenItLeaves() {
        var schedule = new Schedule(0, 1, 0, 1);
        assertThat(schedule.isDue(0, 7, false)).isTrue();
        assertThat(schedule.dueAt(0, 7)).isEqualTo(7);
    }
}
