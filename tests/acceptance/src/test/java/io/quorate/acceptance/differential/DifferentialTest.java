package io.quorate.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Stage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Quorate replies as ZooKeeper does, in every field, except for the intended differences.
///
/// `-Ddifferential.first=SEED -Ddifferential.count=1` tries other seeds.
class DifferentialTest {
    private static final int MOST_FAILURES = 10;

    @RegisterExtension
    private final Stage stage = new Stage();

    private final Map<IntendedDifference, Integer> intended = new EnumMap<>(IntendedDifference.class);
    private final List<String> failures = new ArrayList<>();
    private int passing;

    @ParameterizedTest
    @EnumSource
    void aHundredScriptsAreAnsweredAlike(Rules rules) throws Exception {
        compare(rules, Long.getLong("differential.first", 1), Integer.getInteger("differential.count", 100));
        assertThat(failures).isEmpty();
    }

    @Test
    @Tag("long")
    void soAreThousands() throws Exception {
        for (Rules rules : Rules.values()) {
            compare(
                    rules,
                    Long.getLong("differential.first", 100_000),
                    Integer.getInteger("differential.count", 5_000));
        }
        assertThat(failures).isEmpty();
        assertThat(intended.keySet())
                .as("the list of intended differences holds none that never shows")
                .containsExactly(IntendedDifference.values());
    }

    /// @param usual the number of scripts with the default settings
    private void compare(Rules rules, long first, int usual) throws Exception {
        long begin = System.nanoTime();
        int count = rules.scripts(usual);
        try (var pair = new Pair(stage, rules)) {
            for (long seed = first; seed < first + count && failures.size() < MOST_FAILURES; seed++) {
                compare(Composer.script(seed, rules), pair);
            }
            System.out.println(
                    rules + ": " + count + " scripts in " + (System.nanoTime() - begin) / 1_000_000_000 + " s on "
                            + pair.starts() + " pairs of servers; intended differences: " + intended
                            + "; differences that did not show again: " + passing);
        }
        // A busy machine may keep a server from answering in time.
        assertThat(passing).isLessThanOrEqualTo(1 + count / 200);
    }

    private void compare(Script script, Pair pair) throws Exception {
        Comparison comparison = Comparison.of(pair.ask(script));
        if (comparison.difference() == null) {
            comparison.intended().forEach((one, times) -> intended.merge(one, times, Integer::sum));
            return;
        }
        pair.replace();
        if (difference(script, pair) == null) {
            passing++;
            System.out.println("did not show again: seed " + script.seed() + " " + comparison.difference());
            return;
        }
        Script shortened = Shrinker.shrink(script, shorter -> difference(shorter, pair) != null);
        failures.add("seed " + script.seed() + ", shortened:\n" + shortened + "differs "
                + Objects.requireNonNullElse(
                        difference(shortened, pair), "no longer; as a whole " + comparison.difference()));
    }

    private static @Nullable String difference(Script script, Pair pair) throws Exception {
        return Comparison.of(pair.ask(script)).difference();
    }
}
