package io.quorate.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.OnTestbed;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Quorate replies as ZooKeeper does, in every field, except for the intended differences.
///
/// `-Ddifferential.first=SEED -Ddifferential.count=1` tries other seeds.
class DifferentialTest extends OnTestbed {
    private static final int MAX_FAILURES = 10;

    private final Map<IntendedDifference, Integer> intended = new EnumMap<>(IntendedDifference.class);
    private final List<String> failures = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    void scriptsGetTheSameReplies(ServerProfile profile) throws Exception {
        compare(profile, Long.getLong("differential.first", 1), Integer.getInteger("differential.count", 50));
        assertThat(failures).isEmpty();
    }

    @Test
    @Tag("long")
    void thousandsOfScriptsGetTheSameReplies() throws Exception {
        for (ServerProfile profile : ServerProfile.values()) {
            compare(
                    profile,
                    Long.getLong("differential.first", 100_000),
                    Integer.getInteger("differential.count", 5_000));
        }
        assertThat(failures).isEmpty();
        assertThat(intended.keySet())
                .as("the list of intended differences holds none that never shows")
                .containsExactly(IntendedDifference.values());
    }

    /// @param usual the number of scripts with the default settings
    private void compare(ServerProfile profile, long first, int usual) throws Exception {
        int count = profile.scripts(usual);
        try (var pair = new ServerPair(testbed, profile)) {
            if (profile == ServerProfile.EXTENDED) {
                compare(ScriptGenerator.reuseOfQuota(), pair);
                assertThat(intended).containsKey(IntendedDifference.QUOTA_WITHIN_A_MULTI);
            }
            for (long seed = first; seed < first + count && failures.size() < MAX_FAILURES; seed++) {
                compare(ScriptGenerator.script(seed, profile), pair);
            }
        }
    }

    private void compare(Script script, ServerPair pair) throws Exception {
        Comparison comparison = Comparison.of(pair.ask(script));
        if (comparison.difference() == null) {
            comparison.intended().forEach((one, times) -> intended.merge(one, times, Integer::sum));
            return;
        }
        pair.replace();
        Script shortened = Shrinker.shrink(script, shorter -> difference(shorter, pair) != null);
        failures.add("seed " + script.seed() + ", shortened:\n" + shortened + "differs "
                + Objects.requireNonNullElse(
                        difference(shortened, pair), "no longer; as a whole " + comparison.difference()));
    }

    private static @Nullable String difference(Script script, ServerPair pair) throws Exception {
        return Comparison.of(pair.ask(script)).difference();
    }
}
