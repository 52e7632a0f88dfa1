package io.quorate.simulation.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the stored seed inputs are up to date. `quorate fuzz --seeds` regenerates them. The corpus is
/// stored as files so that changes are visible in reviews.
class CorpusTest {
    /// The output of gzip differs between versions of the library.
    private static final String COMPRESSED = Seeds.PREFIX + "gzip";

    @ParameterizedTest(name = "{0}")
    @EnumSource(to = "DIRECTORY")
    void theSeedsAreWhatServersAndClientsWrite(Target target) throws Exception {
        SortedMap<String, byte[]> made = new TreeMap<>(Seeds.of(target));
        SortedMap<String, byte[]> kept = new TreeMap<>(target.corpus());
        kept.keySet().removeIf(name -> !name.startsWith(Seeds.PREFIX));

        assertThat(kept.keySet()).isEqualTo(made.keySet());
        made.remove(COMPRESSED);
        made.forEach((name, bytes) -> assertThat(kept.get(name)).as(name).isEqualTo(bytes));
    }
}
