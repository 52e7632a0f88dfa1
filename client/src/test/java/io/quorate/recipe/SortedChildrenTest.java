package io.quorate.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SortedChildrenTest {
    private final SortedChildren<Integer> children = new SortedChildren<>();

    @Test
    void theValuesAreThoseOfASortedMapAndEarlierListsStay() {
        Random random = new Random(1);
        SortedMap<String, Integer> expected = new TreeMap<>();
        for (int round = 0; round < 500; round++) {
            List<Integer> earlier = children.values();
            List<Integer> earlierCopy = List.copyOf(earlier);
            for (int change = random.nextInt(6); change > 0; change--) {
                String name = "n" + random.nextInt(20);
                if (random.nextInt(3) > 0) {
                    expected.put(name, random.nextInt(4));
                    children.put(name, expected.get(name));
                } else if (random.nextBoolean()) {
                    expected.remove(name);
                    children.remove(name);
                } else {
                    expected.remove(name);
                    Set<String> kept = new HashSet<>(expected.keySet());
                    children.retainAll(kept);
                }
            }

            assertThat(children.values()).isEqualTo(List.copyOf(expected.values()));
            assertThat(earlier).isEqualTo(earlierCopy);
        }
    }

    @Test
    void aChangeWithoutEffectKeepsTheList() {
        children.put("a", 1);
        List<Integer> before = children.values();

        children.put("a", 1);
        children.remove("b");

        assertThat(children.values()).isSameAs(before).isUnmodifiable();
    }
}
