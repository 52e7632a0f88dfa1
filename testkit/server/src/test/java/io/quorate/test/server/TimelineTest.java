package io.quorate.test.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tasks run in order and at their scheduled virtual time, even if the thread is late.
final class TimelineTest {
    private final Timeline timeline = new Timeline(0);
    private final List<String> happened = new ArrayList<>();

    private void note(String what) {
        happened.add(what + " at " + (timeline.nowNanos() - 1_000_000_000));
    }

    @Test
    void allHappensInItsOrderEachAtItsTime() {
        timeline.in(20, () -> note("late"));
        timeline.in(10, () -> {
            note("early");
            timeline.in(0, () -> note("at once"));
            timeline.in(5, () -> note("between"));
        });
        timeline.follow(1000);
        assertThat(happened).containsExactly("early at 10", "at once at 10", "between at 15", "late at 20");
    }

    @Test
    void aFrozenOneMovesOnlyWhenItIsTold() {
        timeline.freeze(true);
        timeline.in(0, () -> note("at once"));
        timeline.in(10, () -> note("later"));
        timeline.follow(1000);
        assertThat(happened).containsExactly("at once at 0");
        assertThat(timeline.quietNanos()).isEqualTo(Long.MAX_VALUE);
        timeline.pass(10);
        assertThat(happened).endsWith("later at 10");
    }

    @Test
    void whatIsSkippedDoesNotChangeTheTimeOfDay() {
        timeline.in(3_000_000_000L, () -> note("elected"));
        assertThat(timeline.skipUntil(() -> !happened.isEmpty(), 2_000_000_000L))
                .isFalse();
        assertThat(timeline.skipUntil(() -> !happened.isEmpty(), 3_000_000_000L))
                .isTrue();
        assertThat(timeline.wallMillis()).isZero();
        timeline.pass(5_000_000);
        assertThat(timeline.wallMillis()).isEqualTo(5);
    }
}
