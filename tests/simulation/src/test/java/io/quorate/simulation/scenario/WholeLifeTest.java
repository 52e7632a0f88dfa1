package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.NotQuick;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The table of three directories in every {@link DirectoryState}, started in every order.
final class WholeLifeTest {
    @Test
    @NotQuick
    void aSampleKeepsTheRules() {
        // The step shares no factor with the table's sizes.
        run(IntStream.iterate(0, number -> number < WholeLifeCase.COUNT, number -> number + 499));
    }

    @Test
    @Tag("long")
    void allCasesKeepTheRules() {
        run(IntStream.range(0, WholeLifeCase.COUNT).parallel());
    }

    /// In these, a damaged server reaches a leader without writes before its notifications do.
    @ParameterizedTest
    @ValueSource(ints = {32597, 41953})
    void damagedFilesAreNotSetAsideForAnEmptyTree(int number) {
        assertThat(outcomeOf(number)).isEqualTo("after DAMAGED_FILES");
    }

    private static void run(IntStream numbers) {
        Map<String, Long> outcomes = numbers.mapToObj(WholeLifeTest::outcomeOf)
                .collect(Collectors.groupingBy(outcome -> outcome, TreeMap::new, Collectors.counting()));
        System.out.println("The ensembles have formed: " + outcomes);
        assertThat(outcomes)
                .containsKeys("by itself", "after ABSENT_VOTERS", "after DAMAGED_FILES", "after DIFFERENT_HISTORIES");
    }

    private static String outcomeOf(int number) {
        WholeLifeCase one = new WholeLifeCase(number);
        try {
            return one.run();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(one + "\n" + one.trace(), failure);
        }
    }
}
