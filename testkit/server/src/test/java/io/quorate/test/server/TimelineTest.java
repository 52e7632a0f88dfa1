package io.quorate.test.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tasks run in order and at their scheduled virtual time, even if the thread is late.
final class TimelineTest {
    private final Timeline timeline = new Timeline(0);
    private final List<String> log = new ArrayList<>();

    private void record(String what) {
        log.add(what + " at " + (timeline.nowNanos() - 1_000_000_000));
    }

    @Test
    void tasksRunInOrderAtTheirDueTime() {
        timeline.schedule(20, () -> record("late"));
        timeline.schedule(10, () -> {
            record("early");
            timeline.schedule(0, () -> record("at once"));
            timeline.schedule(5, () -> record("between"));
        });
        timeline.followRealTime(1000);
        assertThat(log).containsExactly("early at 10", "at once at 10", "between at 15", "late at 20");
    }

    @Test
    void aFrozenClockIgnoresRealTime() {
        timeline.freeze(true);
        timeline.schedule(0, () -> record("at once"));
        timeline.schedule(10, () -> record("later"));
        timeline.followRealTime(1000);
        assertThat(log).containsExactly("at once at 0");
        assertThat(timeline.nanosUntilNextTask()).isEqualTo(Long.MAX_VALUE);
        timeline.advance(10);
        assertThat(log).endsWith("later at 10");
    }

    @Test
    void aJumpAdvancesDelaysAndTheWallClockButNoTimer() {
        timeline.schedule(10, () -> record("timer"));
        timeline.scheduleDelay(5_000_010, () -> record("delay"));
        timeline.schedule(10, () -> record("later timer"));

        timeline.jump(5_000_000);
        timeline.advance(9);
        assertThat(log).isEmpty();
        timeline.advance(1);

        assertThat(log).containsExactly("timer at 10", "delay at 10", "later timer at 10");
        assertThat(timeline.wallMillis()).isEqualTo(5);
    }

    @Test
    void skippedTimeDoesNotAdvanceTheWallClock() {
        timeline.schedule(3_000_000_000L, () -> record("elected"));
        assertThat(timeline.skipUntil(() -> !log.isEmpty(), 2_000_000_000L)).isFalse();
        assertThat(timeline.skipUntil(() -> !log.isEmpty(), 3_000_000_000L)).isTrue();
        assertThat(timeline.wallMillis()).isZero();
        timeline.advance(5_000_000);
        assertThat(timeline.wallMillis()).isEqualTo(5);
    }
}
