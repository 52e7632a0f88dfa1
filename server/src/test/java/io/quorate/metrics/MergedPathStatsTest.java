package io.quorate.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MergedPathStatsTest {
    private final PathStats one = new PathStats();
    private final PathStats other = new PathStats();
    private final MergedPathStats both = new MergedPathStats(List.of(one, other));

    @Test
    void aNamespaceIsTheFirstPartOfAPath() {
        one.add("/app/a", 10);
        one.add("/app", 20);
        one.add("/apple/a", 1);
        one.add("/", 1);
        other.add("/app/b/c", 40);

        assertThat(both.namespaces()).containsOnlyKeys("app", "apple");
        Distribution app = both.namespaces().getOrDefault("app", Distribution.EMPTY);
        assertThat(List.of(app.count(), app.sum(), app.min(), app.max())).containsExactly(3L, 70L, 10L, 40L);
    }

    @Test
    void theHottestComeFirst() {
        one.add("/b", 0);
        other.add("/a", 0);
        other.add("/b", 0);
        other.add("/c", 0);

        assertThat(both.hottest(2)).extracting(MergedPathStats.PathRate::path).containsExactly("/b", "/a");
    }

    @Test
    void numberOfNamespacesIsBounded() {
        for (int i = 0; i < 2 * NamespaceSizes.MAX_NAMESPACES; i++) {
            one.add("/" + i, 1);
        }
        one.add("/199/uncounted", 1);
        one.add("/0", 1);

        assertThat(both.namespaces()).hasSize(NamespaceSizes.MAX_NAMESPACES);
        assertThat(both.namespaces().getOrDefault("0", Distribution.EMPTY).count())
                .isEqualTo(2);
    }

    @Test
    void aLongPathIsNotKeptWhole() {
        String path = "/" + "a".repeat(1_000_000);
        one.add(path, 1);
        NamespaceCounts counts = new NamespaceCounts();
        counts.add(path);

        assertThat(both.hottest(1))
                .extracting(MergedPathStats.PathRate::path)
                .containsExactly(path.substring(0, 1024) + "...");
        assertThat(both.namespaces()).isEmpty();
        assertThat(counts.snapshot()).isEmpty();
    }

    @Test
    void resetKeepsOnlyTheNames() {
        one.add("/app", 1);
        one.reset();
        assertThat(both.hottest(1)).isEmpty();
        assertThat(both.namespaces()).containsOnlyKeys("app");
        assertThat(both.namespaces().getOrDefault("app", Distribution.EMPTY).count())
                .isZero();

        one.add("/app", 1);
        assertThat(both.namespaces().getOrDefault("app", Distribution.EMPTY).count())
                .isEqualTo(1);
    }
}
