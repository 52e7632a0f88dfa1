package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.recipe.SortedZnodes;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Compares the map of a view, and its changes, with a `TreeMap`.
final class ZnodeMapTest {
    private final Random random = new Random(1);

    private String key() {
        return "/" + random.nextInt(60);
    }

    @Test
    void itBehavesLikeATreeMapAndKnowsItsChanges() {
        var expected = new TreeMap<String, Integer>();
        var znodes = new SortedZnodes<Integer>();
        for (int zxid = 0; zxid < 500; zxid++) {
            var before = new TreeMap<>(expected);
            var earlier = znodes;
            var changed = new TreeSet<String>();
            for (int i = random.nextInt(8); i > 0; i--) {
                String key = key();
                Integer value = random.nextBoolean() ? zxid : null;
                znodes = value == null
                        ? znodes.without(key)
                        : znodes.with(new SortedZnodes.Entry<>(key, value, 0, zxid, 0));
                expected.compute(key, (_, _) -> value);
                changed.add(key);
            }
            changed.removeIf(key -> Objects.equals(before.get(key), expected.get(key)));

            assertThat(znodes.changesSince(earlier))
                    .map(SortedZnodes.Change::path)
                    .containsExactlyElementsOf(changed);
            assertThat(ZnodeList.of(znodes)).isEqualTo(List.copyOf(expected.values()));
            SortedMap<String, Integer> map = ZnodeMap.of(znodes);
            String key = key();
            assertSame(ZnodeMap.of(earlier), before);
            assertSame(map.headMap(key), expected.headMap(key));
            assertSame(map.tailMap(key).subMap(key, key + "5"), expected.subMap(key, key + "5"));
        }
    }

    private void assertSame(SortedMap<String, Integer> map, SortedMap<String, Integer> expected) {
        String key = key();
        assertThat(map).isEqualTo(expected).hasSameHashCodeAs(expected).hasToString(expected.toString());
        assertThat(map.get(key)).isEqualTo(expected.get(key));
        assertThat(map.lastEntry()).isEqualTo(expected.lastEntry());
        assertThat(map.reversed().toString()).isEqualTo(expected.reversed().toString());
    }

    /// Without balance, this would overflow the stack.
    @Test
    void aChangeOfALargeTreeComparesFewZnodes() {
        record Counted(AtomicInteger comparisons) {
            @Override
            public boolean equals(@Nullable Object other) {
                comparisons.incrementAndGet();
                return other instanceof Counted;
            }

            @Override
            public int hashCode() {
                return 0;
            }
        }
        var value = new Counted(new AtomicInteger());
        var znodes = new SortedZnodes<Counted>();
        for (int i = 100_000; i < 190_000; i++) {
            znodes = znodes.with(new SortedZnodes.Entry<>("/" + i, value, 0, 1, 0));
        }

        assertThat(znodes.without("/150000").changesSince(znodes)).hasSize(1);
        assertThat(value.comparisons()).hasValueLessThan(50);
    }
}
