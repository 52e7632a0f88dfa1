package io.quorate.recipe;

import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;

/// Chooses the znodes of a tree whose stats a {@link Mirror} compares with its copy, a few in each period. Servers
/// report neither a change of an ACL, nor any change of a znode that the client may not read.
final class SpotChecks {
    /// For all trees of a client together, so that many idle clients do not load the servers.
    private static final int MAX_ZNODES = 64;

    private String lastParent = "";
    private int nextIndex;

    /// Znodes with children get half of the checks, as most new znodes appear below them.
    Set<String> next(SortedZnodes<?> znodes, NavigableMap<String, ?> parents, int trees) {
        Set<String> chosen = new LinkedHashSet<>();
        for (int i = 0; i < Math.min(znodes.size(), Math.max(1, MAX_ZNODES / 2 / trees)); i++) {
            nextIndex = (nextIndex + 1) % znodes.size();
            chosen.add(znodes.get(nextIndex).path());
            if (!parents.isEmpty()) {
                lastParent = Objects.requireNonNullElse(parents.higherKey(lastParent), parents.firstKey());
                chosen.add(lastParent);
            }
        }
        return chosen;
    }
}
