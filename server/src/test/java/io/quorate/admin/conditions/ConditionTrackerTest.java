package io.quorate.admin.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Sentence;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConditionTrackerTest {
    private long seconds;
    private List<Condition> causes = List.of();
    private final ConditionTracker tracker =
            new ConditionTracker(() -> TimeUnit.SECONDS.toNanos(seconds), () -> seconds * 1000);

    ConditionTrackerTest() {
        tracker.add(() -> causes);
    }

    private List<String> at(long second, ConditionKind... kinds) {
        seconds = second;
        causes = Stream.of(kinds)
                .map(kind -> kind.with(Sentence.of("At %s.", second), Sentence.of("Act.")))
                .toList();
        return tracker.current().stream().map(Condition::kind).toList();
    }

    @Test
    void shortElectionsAreNoCondition() {
        assertThat(at(0, ConditionKind.NOT_SERVING)).isEmpty();
        assertThat(at(2)).isEmpty();
        assertThat(at(3, ConditionKind.NOT_SERVING)).isEmpty();
        assertThat(at(5, ConditionKind.NOT_SERVING)).isEmpty();
        assertThat(at(6, ConditionKind.NOT_SERVING)).containsExactly("not_serving");
        assertThat(at(6)).as("it ends with its cause").isEmpty();
    }

    @Test
    void aCauseThatComesAndGoesIsOneConditionWithTheLatestValues() {
        assertThat(at(10, ConditionKind.SLOW_FLUSHES)).containsExactly("slow_flushes");
        assertThat(at(39)).containsExactly("slow_flushes");
        assertThat(at(40, ConditionKind.SLOW_FLUSHES)).containsExactly("slow_flushes");
        Condition condition = tracker.current().getFirst();
        assertThat(condition.sinceMillis()).isEqualTo(10_000);
        assertThat(condition.description()).isEqualTo("At 40.");
        assertThat(at(69)).containsExactly("slow_flushes");
        assertThat(at(70)).isEmpty();
    }

    @Test
    void shortBurstsBeginNoCondition() {
        assertThat(at(0, ConditionKind.CLIENT_LOAD)).isEmpty();
        assertThat(at(20)).isEmpty();
        assertThat(at(21, ConditionKind.CLIENT_LOAD)).as("a second burst").isEmpty();
        assertThat(at(24, ConditionKind.CLIENT_LOAD)).containsExactly("client_load");
    }

    @Test
    void theMostSevereComesFirst() {
        assertThat(at(0, ConditionKind.CLIENT_WATCHES, ConditionKind.DISK_LOW, ConditionKind.HEAP_FULL))
                .containsExactly("heap_full", "disk_low", "client_watches");
        assertThat(Stream.of(ConditionKind.values()).map(ConditionKind::severity))
                .isSortedAccordingTo((first, second) -> second.compareTo(first));
    }
}
