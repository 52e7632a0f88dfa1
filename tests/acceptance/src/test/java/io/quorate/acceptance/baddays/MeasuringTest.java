package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.Flavor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// The figures and the verdict of the comparison, from journals with known contents.
final class MeasuringTest {
    private static final Schedule QUIET = new Schedule("quiet", List.of());

    private final Journal journal = new Journal();

    @Test
    void aLockHasTwoOwnersUntilTheFirstIsWarned() {
        at(-1, "first", Kind.ACQUIRED);
        at(10, "first", Kind.SUSPENDED);
        at(7, "next", Kind.ACQUIRED);
        at(11, "first", Kind.LOST);
        at(12, "first", Kind.CONNECTED);

        assertThat(result()).isEqualTo(new Result(3, 0, true, 1, 1, 0, 0, 0, 0));
    }

    @Test
    void aHolderThatResumesItsSessionOwnsItsLockAgain() {
        at(-1, "first", Kind.ACQUIRED);
        at(1, "first", Kind.SUSPENDED);
        at(2, "next", Kind.ACQUIRED);
        at(28, "first", Kind.CONNECTED);

        assertThat(result().twoOwnersSeconds()).isEqualTo(2);
    }

    @Test
    void aDeadHolderCountsOnlyUntilItsLockIsPassedOn() {
        at(-1, "first", Kind.ACQUIRED);
        at(-1, "first", Kind.WRITING);
        at(0, "first", Kind.DIED);
        at(1, "first", Kind.SUSPENDED);
        assertThat(result()).isEqualTo(new Result(0, 30, false, 0, 0, 0, 0, 0, 0));

        at(21, "next", Kind.ACQUIRED);
        assertThat(result()).isEqualTo(new Result(0, 21, true, 0, 0, 0, 0, 0, 0));
    }

    @Test
    void aWaitLastsThroughFailuresAndUntilTheEnd() {
        at(-1, "writer", Kind.FAILED);
        at(1, "writer", Kind.WRITING);
        at(3, "writer", Kind.FAILED);
        at(5, "writer", Kind.WRITTEN);
        assertThat(result()).isEqualTo(new Result(0, 0, true, 0, 0, 1, 4, 0, 0));

        at(20, "writer", Kind.WRITING);
        assertThat(result().longestWaitSeconds()).isEqualTo(10);
    }

    @Test
    void aDisconnectOfALongSessionByABriefFaultCountsSeparately() {
        at(-1, "long", Kind.LONG_SESSION);
        at(1, "-", Kind.BRIEF_FAULT);
        at(3, "short", Kind.SUSPENDED);
        at(7, "long", Kind.SUSPENDED);
        at(8, "long", Kind.CONNECTED);
        at(10, "-", Kind.FAULT);
        at(20, "long", Kind.SUSPENDED);

        assertThat(result().disconnects()).isEqualTo(3);
        assertThat(result().needlessDisconnects()).isEqualTo(1);
    }

    @Test
    void onlyAWriteThatBeginsAfterAFaultShowsThatServiceIsBack() {
        at(-1, "early", Kind.WRITING);
        at(1, "early", Kind.WRITTEN);
        at(2, "early", Kind.WRITING);
        at(2, "late", Kind.WRITING);
        at(3, "late", Kind.WRITTEN);

        assertThat(journal.servedSince(0)).containsExactly("late");
    }

    @Test
    void onlyWhatExceedsTheToleranceIsWorse() {
        var zooKeeper = new Result(5, 21, true, 4, 0, 0, 4, 0, 0);
        Row within = row(new Result(0, 24, true, 4, 0, 0, 5.5, 0, 0), zooKeeper);
        Row beyond = row(new Result(1, 60, false, 5, 1, 1, 5.6, 0, 1), zooKeeper);

        assertThat(within.line())
                .isEqualTo("| no fault | 0 / 5.0 | 24 / 21 | 4 / 4 | 0 / 0 | 0 / 0 | 0 / 0 | 5.5 / 4.0 |\n");
        assertThat(beyond.worse()).isEqualTo(QUIET.columns());
        assertThat(beyond.line()).contains("**> 60 / 21**");
    }

    @Test
    void theToleranceCountsOnlyClientsThatAFaultCanDisconnect() {
        assertThat(tolerances("short-pause")).containsExactly(0, 3, 0, 0, 0, 0, 1.5);
        assertThat(tolerances("recurring-pauses")).containsExactly(0, 3, 2, 0, 1, 0, 1.5);
        assertThat(tolerances("follower-disk")).containsExactly(0, 3, 2, 0, 1, 4, 3.5);
        assertThat(tolerances("pause-then-cut")).containsExactly(0, 3, 8, 0, 1, 4, 3.5);
    }

    private static double[] tolerances(String name) {
        Schedule schedule = Schedule.all(1).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return schedule.columns().stream()
                .mapToDouble(column -> column.tolerance(schedule))
                .toArray();
    }

    @Test
    void aSeedDecidesTheSchedules() {
        assertThat(Schedule.all(1)).isEqualTo(Schedule.all(1));
        assertThat(Schedule.all(1).getLast().incidents())
                .isNotEqualTo(Schedule.all(2).getLast().incidents());
    }

    private static Row row(Result quorate, Result zooKeeper) {
        return new Row(QUIET, Map.of(Flavor.QUORATE, quorate, Flavor.APACHE, zooKeeper));
    }

    private void at(int seconds, String client, Kind kind) {
        journal.add(new Journal.Entry(TimeUnit.SECONDS.toNanos(seconds), client, kind, "/lock"));
    }

    private Result result() {
        return journal.result(0, TimeUnit.SECONDS.toNanos(30));
    }
}
