package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TimetableTest {
    @Test
    void requestsAreDueAtAFixedRateWheneverTheyLeave() {
        Timetable timetable = new Timetable.Rate(1_000, 3_000, 2e6).of(1, 2);
        assertThat(timetable.isDue(1_499, false)).isFalse();
        assertThat(timetable.isDue(1_500, false)).isTrue();
        // After a stall past the end, three requests are sent at once. Each keeps its own due time.
        assertThat(timetable.take(4_000)).isEqualTo(1_500);
        assertThat(timetable.take(4_000)).isEqualTo(2_500);
        assertThat(timetable.take(4_000)).isEqualTo(3_500);
        assertThat(timetable.isDue(9_000, true)).isFalse();
    }

    @Test
    void withoutARateARequestIsDueWhenItLeaves() {
        assertThat(Timetable.AT_ONCE.isDue(7, false)).isTrue();
        assertThat(Timetable.AT_ONCE.take(7)).isEqualTo(7);
    }
}
