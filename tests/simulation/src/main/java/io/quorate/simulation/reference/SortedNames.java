package io.quorate.simulation.reference;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Makes changed copies of immutable sorted lists of distinct strings.
final class SortedNames {
    private SortedNames() {}

    static List<String> with(List<String> sorted, String name) {
        List<String> more = new ArrayList<>(sorted);
        int index = Collections.binarySearch(sorted, name);
        if (index < 0) {
            more.add(-index - 1, name);
        }
        return Collections.unmodifiableList(more);
    }

    static List<String> without(List<String> sorted, String name) {
        return sorted.stream().filter(other -> !other.equals(name)).toList();
    }
}
